import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { onlyInTestAll } from '../../../reference-impl/base/full-run.fixture.ts';
import { withEnv } from '../../base/with-env.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { commandPart, type TestJob, type TestPart } from './part.ts';
import { runParts } from './scheduler.ts';
import { haveAllPartsPassed, jobText, summaryText } from './summary.ts';
import { createTestFilesJob } from './test-jobs.ts';
import { recordUnpassedItems, partsToRerun } from './unpassed.ts';

const shell = (name: string, script: string, more: Partial<TestJob> = {}): TestPart =>
  commandPart(name, name, { command: 'sh', args: () => ['-c', script], weight: 1, ...more });

const run = (parts: readonly TestPart[], clusters = 2) =>
  runParts(parts, { clusters, record: null, interrupted: new AbortController().signal, onFinished: () => undefined });

test('jobs run concurrently, but never exceed the cluster budget', async () => {
  await using folder = await temporaryFolder();
  const log = path.join(folder.path, 'log');
  // The first two jobs each wait for the other to start.
  const script = (share: number) =>
    `echo ${share} >> ${log}; until [ $(wc -l < ${log}) -ge 2 ]; do sleep 0.01; done; sleep 0.05; echo -${share} >> ${log}`;
  const shares = [1, 2, 1, Number.POSITIVE_INFINITY, 2, 2];
  const parts = shares.map((weight, i) => shell(`job-${i}`, script(Math.min(weight, 3)), { weight }));
  assert.ok(haveAllPartsPassed(await run(parts, 3)));
  let used = 0;
  const changes = readFileSync(log, 'utf8').trim().split('\n');
  assert.equal(changes.length, 2 * shares.length);
  assert.equal(Math.max(...changes.map((change) => (used += Number(change)))), 3);
});

test('a failed part shows its output, does not stop other parts, and is the only thing that --failed reruns', async () => {
  await using folder = await temporaryFolder();
  const absent = commandPart('absent', 'absent', { command: 'no-such-tool', args: () => [], weight: 1 });
  const parts = [shell('bad', 'echo why; exit 7'), absent, shell('good', 'true')];
  const results = await run(parts, 1);
  assert.equal(haveAllPartsPassed(results), false);
  assert.match(summaryText(results, 1), /FAILED +bad\n.*FAILED +absent\n.*passed +good\n/);
  assert.match(jobText(results[0]!.jobs[0]!, false), /FAILED +bad\nwhy/);
  assert.match(jobText(results[1]!.jobs[0]!, false), /no-such-tool/);

  const file = path.join(folder.path, 'unpassed.json');
  const toRerun = () => partsToRerun(parts, file).map(({ name }) => name);
  recordUnpassedItems(results, file);
  assert.deepEqual(toRerun(), ['bad', 'absent']);
  recordUnpassedItems(await run([shell('bad', 'true')]), file);
  assert.deepEqual(toRerun(), ['absent']);
});

test('the output of a failed job lists the tests that passed only if it is verbose', async () => {
  const [part] = await run([shell('bad', 'echo "✔ one"; echo "✖ two"; echo "  ✔ three"; exit 1')]);
  assert.match(jobText(part!.jobs[0]!, false), /bad\n✖ two\n+$/);
  assert.match(jobText(part!.jobs[0]!, true), /bad\n✔ one\n✖ two\n {2}✔ three/);
});

test('an inconclusive job is rerun once, after all others; a failed job is not', async () => {
  await using folder = await temporaryFolder();
  const log = path.join(folder.path, 'log');
  const evaluate: TestJob['evaluate'] = (code) => ({ verdict: (['passed', 'failed', 'inconclusive'] as const)[code]! });
  const part = (name: string, script: string) => shell(name, `echo ${name} >> ${log}; ${script}`, { evaluate });
  const parts = [part('once', `grep -q failed ${log} || exit 2`), part('always', 'exit 2'), part('failed', 'exit 1')];
  const results = await run(parts, 1);
  assert.equal(readFileSync(log, 'utf8'), 'once\nalways\nfailed\nonce\nalways\n');
  assert.deepEqual(
    results.map(({ jobs }) => jobs.map(({ verdict }) => verdict)),
    [['passed'], ['inconclusive'], ['failed']],
  );
});

test('a part whose tools are missing is skipped, and the summary says what to install', async () => {
  await withEnv({ PATH: '/nowhere' }, async () => {
    const results = await run([{ ...shell('jvm', 'exit 1'), needs: ['mvn'] }]);
    assert.ok(haveAllPartsPassed(results));
    assert.match(summaryText(results, 1), /skipped +jvm\n[^]*part jvm: install Maven/);
  });
});

test('a test job reports its failed files, whether the failures were inconclusive, and the reasons for skips', async () => {
  await using folder = await temporaryFolder();
  const file = (name: string, body: string) => {
    const place = path.relative(process.cwd(), path.join(folder.path, `${name}.test.mjs`));
    writeFileSync(place, `import { test } from 'node:test';\n${body}`);
    return place;
  };
  const skips = file(
    'skips',
    `for (const skip of ['install X', 'install X', '${onlyInTestAll}']) test('a', { skip });`,
  );
  const fails = file('fails', "test('a', () => { throw new Error('wrong'); });");
  const inconclusive = file(
    'inconclusive',
    "test('a', (t) => t.test('b', () => { throw Object.assign(new Error('busy'), { name: 'Inconclusive' }); }));",
  );
  const offline = file(
    'offline',
    "test('a', () => { throw Object.assign(new Error('no jar'), { name: 'SetupError' }); });",
  );
  const part = (name: string, ...items: string[]): TestPart => ({
    name,
    title: name,
    items,
    // If the child inherited this variable, it would act as a subprocess of the enclosing test runner instead of
    // running the files.
    jobs: (files) => [{ ...createTestFilesJob(name, files), env: { NODE_TEST_CONTEXT: undefined } }],
  });
  const results = await run([
    part('mixed', skips, fails, inconclusive),
    part('busy', inconclusive),
    part('offline', offline),
  ]);
  assert.deepEqual(
    results.map(({ jobs: [job], replaced }) => [job!.verdict, job!.unpassed.toSorted(), replaced.length]),
    [
      ['failed', [fails, inconclusive], 0],
      ['inconclusive', [inconclusive], 1],
      ['not set up', [offline], 1],
    ],
  );
  assert.match(summaryText(results, 1), /2 tests: install X\n\nLeft to npm run test:all: 1 test /);
});
