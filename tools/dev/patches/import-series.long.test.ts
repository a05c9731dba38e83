import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { commitAll, git } from './checkout.fixture.ts';
import { importPatchSeries } from './import-series.ts';

const source = 'store/src/main/java/org/apache/rocketmq/store/Log.java';
const release = 'first\na long line of the release\nlast\n';
const message = 'Fix it\n\nFixes: a-bug';
const junit = (name: string) => ({ [`store/src/test/java/${name}Test.java`]: '/*\n * License\n */\nclass\n' });

function write(folder: string, files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
}

/** The folder is both the checkout and the place of the series. */
async function prepare(folder: string, commits: readonly Record<string, string>[]): Promise<void> {
  write(folder, { [source]: release, 'series/01-fix-one.edit': 'old', 'series/02-fix-two.edit': 'old' });
  await git(folder, 'init');
  await commitAll(folder, 'Release');
  await git(folder, 'tag', 'release');
  for (const files of commits) {
    write(folder, files);
    await commitAll(folder, message);
  }
}

test('a patch keeps its number when an earlier one is dropped, and has no line of the release', async () => {
  await using folder = await temporaryFolder();
  await prepare(folder.path, [{ ...junit('FixTwo'), [source]: 'first\nours\nlast\n' }]);
  const { written, removed } = importPatchSeries(folder.path, 'release', folder.path);
  assert.deepEqual(removed, ['series/01-fix-one.edit']);
  assert.deepEqual(
    Object.fromEntries(written.map((name) => [name, readFileSync(path.join(folder.path, name), 'utf8')])),
    {
      'series/02-fix-two.edit': `${message}\n\n@file store/Log.java\n@delete 2 2\n@after 2\nours\n`,
      'tests/store/src/test/java/FixTwoTest.java': 'class\n',
    },
  );
});

const firstFiles = { ...junit('FixOne'), [source]: `${release}one\n` };
const two = { ...junit('FixTwo'), [source]: `${release}two\n` };
for (const [reason, commits] of Object.entries<Record<string, string>[]>({
  'no commit after release': [],
  'adds the JUnit class of no patch': [firstFiles, { [source]: release }],
  'edits the lines of an earlier patch': [firstFiles, two],
  'Keep the order': [two, firstFiles],
  'changes pom.xml': [{ ...firstFiles, 'pom.xml': '' }],
  'changes no class': [junit('FixOne')],
  'moves or indents line 2': [{ ...firstFiles, [source]: release.replace('a long', '  a long') }],
}))
  test(`a refused import writes nothing: ${reason}`, async () => {
    await using folder = await temporaryFolder();
    await prepare(folder.path, commits);
    assert.throws(() => importPatchSeries(folder.path, 'release', folder.path), new RegExp(reason));
    await git(folder.path, 'diff', '--exit-code');
  });
