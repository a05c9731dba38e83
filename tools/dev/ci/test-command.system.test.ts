import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test, type TestContext } from 'node:test';
import { execa } from 'execa';
import { withEnv } from '../../base/with-env.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { commandPart, type TestPart } from './part.ts';
import { runTestCommand } from './test-command.ts';
import { readWorkingTree } from './tree.ts';

/**
 * Creates a checkout with one part for each shell script. `run` returns the exit code, followed by the parts that
 * started.
 */
async function checkout(t: TestContext, scripts: Readonly<Record<string, string>>) {
  const folder = await temporaryFolder();
  t.after(() => folder[Symbol.asyncDispose]());
  const root = folder.path;
  const write = (file: string, text = '') => writeFileSync(path.join(root, file), text);
  await execa({ cwd: root })`git init`;
  mkdirSync(path.join(root, '.cache'));
  write('.gitignore', '.cache');
  const partOf = ([name, script]: [string, string]): TestPart => ({
    ...commandPart(name, name, {
      command: 'sh',
      args: () => ['-c', `cd "$0"; echo ${name} >> .cache/started; ${script}`, root],
      weight: 1,
      reads: ({ links: ['pages'], advice: ['measurements'], lint: ['tests'] } as const)[name],
      evaluate: (code) => ({ verdict: (['passed', 'failed', 'inconclusive'] as const)[code]! }),
    }),
    name: path.basename(name),
    ...(name === 'scheduled' && { isScheduled: true }),
  });
  const parts = Object.entries(scripts).map(partOf);
  let output = '';
  t.mock.method(console, 'log', (line: string) => (output += `${line}\n`));
  const run = async (args: readonly string[] = [], env = {}) => {
    write('.cache/started');
    output = '';
    const code = await withEnv({ CI: '', ...env }, () =>
      runTestCommand('x', parts, [...args, '--clusters', '1'], root),
    );
    return [code, ...readFileSync(path.join(root, '.cache/started'), 'utf8').split('\n').slice(0, -1)];
  };
  return { root, write, run, output: () => output };
}

test('a command runs only the jobs without a result for this tree and seed, and CI runs all', async (t) => {
  const { run, write } = await checkout(t, { a: 'true', b: 'true', scheduled: 'true' });
  assert.deepEqual(await run(['a']), [0, 'a']);
  assert.deepEqual(await run(), [0, 'b']);
  assert.deepEqual(await run(['a', 'scheduled']), [0, 'scheduled']);
  assert.deepEqual(await run([], { CI: 'true' }), [0, 'a', 'b']);
  assert.deepEqual(await run([], { SWITCHLAB_SEED: 'other' }), [0, 'a', 'b']);
  write('untracked.ts');
  assert.deepEqual(await run(), [0, 'a', 'b']);
});

test('a change to pages alone reruns only the jobs that read them', async (t) => {
  const { run, write, root } = await checkout(t, { a: 'true', links: 'true' });
  assert.deepEqual(await run(), [0, 'a', 'links']);
  mkdirSync(path.join(root, 'docs'));
  for (const page of ['README.md', 'docs/ci.md']) {
    write(page, 'new');
    assert.deepEqual(await run(), [0, 'links']);
  }
  write('docs/report.schema.json');
  assert.deepEqual(await run(), [0, 'a', 'links']);
});

test('a published measurement or a changed test reruns only the jobs that read it', async (t) => {
  const { run, write, root } = await checkout(t, {
    'tools/a.test.ts': 'true',
    b: 'true',
    advice: 'true',
    lint: 'true',
  });
  for (const folder of ['matrix/results', 'tools']) mkdirSync(path.join(root, folder), { recursive: true });
  await run();
  for (const file of ['matrix/results/5.5.1.ndjson', 'matrix/failovers.ndjson']) {
    write(file);
    assert.deepEqual(await run(), [0, 'advice']);
  }
  write('tools/a.test.ts');
  assert.deepEqual(await run(), [0, 'tools/a.test.ts', 'lint']);
});

test('a failed job stays failed on its tree, even after a rerun has passed', async (t) => {
  const { run, write, output } = await checkout(t, { a: 'true', flaky: 'echo why; test -e .cache/lucky' });
  assert.deepEqual(await run(), [1, 'a', 'flaky']);
  write('.cache/lucky');
  assert.deepEqual(await run(['--failed']), [0, 'flaky']);
  assert.deepEqual(await run(), [1]);
  assert.match(output(), /FAILED +flaky \(recorded\)\nwhy/);
  assert.deepEqual(await run(['--fresh', 'flaky']), [0, 'flaky']);
  assert.deepEqual(await run(), [0, 'a']);
});

test('an inconclusive job is tried again by the next command, and the summary lists its attempts', async (t) => {
  const { run, write, output } = await checkout(t, { busy: 'test -e .cache/quiet || exit 2', a: 'true' });
  assert.deepEqual(await run(), [1, 'busy', 'a', 'busy']);
  write('.cache/quiet');
  assert.deepEqual(await run(), [0, 'busy']);
  assert.match(output(), /Needed another attempt:\n( {2}busy: inconclusive\n){2}/);
});

test('a job that ends on another tree is not recorded', async (t) => {
  const { run, write, output } = await checkout(t, { a: 'true', edits: 'echo new > file' });
  write('file', 'old');
  await run();
  assert.match(output(), /Not recorded for any tree: 1 result/);
  write('file', 'old');
  assert.deepEqual(await run(), [0, 'edits']);
});

test('the tree is the one that git would commit, and without a repository every job runs', async (t) => {
  const { root, run } = await checkout(t, { a: 'true' });
  const git = execa({ cwd: root });
  const tree = (await readWorkingTree(root))?.id;
  assert.equal((await git`git ls-files`).stdout, '');
  await git`git add --all`;
  assert.equal((await git`git write-tree`).stdout, tree);
  renameSync(path.join(root, '.git'), path.join(root, '.cache/git'));
  for (let i = 0; i < 2; i++) assert.deepEqual(await run(), [0, 'a']);
});
