import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { InstalledPackage } from './installed.fixture.ts';

const sources = {
  node: 'docs/cluster.md',
  vitest: 'examples/vitest/orders.test.mjs',
  jest: 'examples/jest/orders.test.mjs',
};

/**
 * Matches a documented test, from a first line that gives its file name and command to the end of the code block or
 * file.
 */
const pastedForm = /\/\/ (\S+), run it with: (.+)\n[^]*?(?=```|$)/;

/** Pastes the documented test for `runner` into a new project and runs it. Returns the output, without colours. */
export async function runDocumentedTest(user: InstalledPackage, runner: keyof typeof sources): Promise<string> {
  const found = pastedForm.exec(readFileSync(path.join(projectRoot, sources[runner]), 'utf8'));
  assert.ok(found, `${sources[runner]} has no test`);
  const [text, file, command] = found;
  const cwd = path.join(user.folder, runner);
  mkdirSync(cwd);
  const install = runner === 'node' ? 'true' : `npm install --no-audit --no-fund --save-dev ${runner}`;
  writeFileSync(path.join(cwd, file!), text);
  const { code, all } = await user.run('sh', ['-c', `npm init -y && ${install} && ${command}`], { cwd });
  assert.equal(code, 0, all);
  return stripVTControlCharacters(all);
}
