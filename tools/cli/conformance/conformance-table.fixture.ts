import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { startCommand } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { ProgramTable } from '../../suite/failures/program-table.ts';

/**
 * Runs `conformance` in a temporary folder of results. Returns its exit code, its output and the text of each file that
 * it wrote.
 */
export async function runTable(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  await using output = await temporaryFolder();
  const { exitCode, all } = await startCommand(['tools/cli/conformance.ts', ...args, '--name', 'run'], {
    env: { ...env, SWITCHLAB_OUTPUT: output.path },
  });
  const folder = path.join(output.path, 'run');
  const entries = globSync('**', { cwd: folder, withFileTypes: true }).filter((entry) => entry.isFile());
  const names = entries.map(({ parentPath, name }) => path.relative(folder, path.join(parentPath, name)));
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(path.join(folder, name), 'utf8')]));
  const { rows } = JSON.parse(files['failures.json'] ?? '{"rows":[]}') as ProgramTable;
  return { exitCode, all, files, rows };
}
