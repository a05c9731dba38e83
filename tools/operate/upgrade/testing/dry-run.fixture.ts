import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { rehearse } from '../rehearsal/rehearse.ts';
import type { RehearseArguments } from '../rehearsal/request.ts';
import { writeFiles } from './containers.fixture.ts';

export interface DryRun {
  readonly printed: string;
  /** Every file that is left in the result folder, by its relative path. */
  readonly written: ReadonlyMap<string, Buffer>;
}

export async function dryRun(paths: readonly string[], more: Partial<RehearseArguments> = {}): Promise<DryRun> {
  return await rehearsalOf(paths, { ...more, dryRun: true });
}

/** Runs the command `rehearse`, which starts servers unless `more` asks for a dry run. */
export async function rehearsalOf(paths: readonly string[], more: Partial<RehearseArguments>): Promise<DryRun> {
  await using output = await temporaryFolder();
  await using held = new AsyncDisposableStack();
  const evidenceFolder = path.join(output.path, 'run');
  const defaults = {
    to: 'reference:new',
    profile: 'documented',
    seed: 1,
    wayBack: true,
    failover: true,
    verbose: true,
  };
  const lines: string[] = [];
  const dialogue = {
    say: (text: string) => void lines.push(text),
    interrupted: new AbortController().signal,
    reached: { where: '', kept: null },
  };
  const options = { ...defaults, ...more };
  const { json } = await rehearse({ paths, options, argv: [], evidenceFolder }, dialogue, held);
  const files = globSync('**/*', { cwd: evidenceFolder, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name));
  const written = new Map(files.map((file) => [path.relative(evidenceFolder, file), readFileSync(file)]));
  return { printed: [...lines, json].join('\n'), written };
}

export async function dryRunOf(
  files: Readonly<Record<string, string | Buffer>>,
  more: Partial<RehearseArguments> = {},
): Promise<DryRun> {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, files);
  return await dryRun([folder.path], more);
}

/**
 * Returns the names of the outputs that contain a text, in UTF-8 or UTF-16. The exact copies in `new-conf` do not
 * count.
 */
export function outputsWith({ printed, written }: DryRun, text: string): string[] {
  const outputs = [['terminal', Buffer.from(printed)] as const, ...written].filter(
    ([name]) => !name.startsWith('new-conf/'),
  );
  return outputs.flatMap(([name, bytes]) =>
    bytes.toString('latin1').replaceAll('\0', '').includes(text) ? [name] : [],
  );
}
