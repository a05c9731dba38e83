import assert from 'node:assert/strict';
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from './folders.ts';
import { createScratchFolder, removeOwned } from './ownership.ts';

test('a private delete cannot leave the scratch folders of this process, even through a symlink', async (t) => {
  const users = mkdtempSync(path.join(tmpdir(), 'users-'));
  t.after(() => rmSync(users, { recursive: true }));
  mkdirSync(path.join(users, 'store'));
  await using scratch = await temporaryFolder();
  const link = path.join(scratch.path, 'link');
  symlinkSync(users, link);
  for (const target of [users, path.join(link, 'store'), `${scratch.path}/../${path.basename(users)}`])
    assert.throws(() => removeOwned(target, 'private'), /outside the folders that Switchlab created/);
  assert.throws(() => createScratchFolder(users), /is not empty/);
  removeOwned(link, 'private');
  assert.deepEqual([existsSync(link), existsSync(path.join(users, 'store'))], [false, true]);
});

/** A call of `rm` with any option but `force`, a renamed import of it, or a tool that deletes trees. */
const recursiveDelete =
  /\b(?:rm|rmdir)(?:Sync)?\((?![^;]*?, \{ force: true \}\))(?:[^(),;]|\((?:[^()]|\([^()]*\))*\))*,|\brm(?:Sync)? as |unsafeCleanup|rimraf|mkdtempDisposable|\(\s*['"]rm['"],/;

test('the search for recursive deletes finds them in every spelling', () => {
  const found = [
    'rmSync(folder, { recursive: true });',
    'await fs.rm(path.join(a, b), {\n  force: true,\n  recursive: true,\n});',
    'rmSync(folder, options);',
    "import { rm as remove } from 'node:fs/promises';",
    "await execa('rm', ['-rf', folder]);",
  ];
  for (const code of found) assert.match(code, recursiveDelete);
  for (const code of ['rmSync(path.join(a, b));', 'rm(file, { force: true });'])
    assert.doesNotMatch(code, recursiveDelete);
});

test('every recursive delete of the tools goes through ownership.ts', () => {
  const sources = globSync('{tools,steps}/**/*.{ts,mjs}', { cwd: projectRoot });
  const product = sources.filter((file) => !/\.(test|fixture)\.ts$/.test(file));
  const deleting = product.filter((file) => recursiveDelete.test(readFileSync(path.join(projectRoot, file), 'utf8')));
  // The installer runs before TypeScript can, and deletes only below `node_modules` and `.cache` of the checkout.
  // `host.ts` runs nothing: it writes commands into runbooks.
  const allowed = [
    'tools/cli/install.mjs',
    'tools/lab/machine/ownership.ts',
    'tools/operate/upgrade/platforms/copy-conf-folder.ts',
  ];
  assert.deepEqual(deleting.sort(), allowed);
});
