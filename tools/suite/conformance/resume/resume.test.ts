import assert from 'node:assert/strict';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { withEnv } from '../../../base/with-env.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { lockResultFolder } from '../../../lab/machine/held-folder.ts';
import { scenarioEvidenceFolder } from '../../../lab/run/evidence-folder.ts';
import { overloadedMeasurementNote } from '../../../lab/run/outage.ts';
import { failedStepWith } from '../../report/fixture/failed.ts';
import { cucumberPathsOf, scenariosWithId } from '../../report/scenarios/scenario-ids.ts';
import { failureMediaType, type ScenarioResult, type Verdict } from '../../report/types.ts';
import type { ConformanceRequest } from '../request.ts';
import { scenarioAt } from '../scenario.fixture.ts';
import { appendToJournal, readJournal } from './journal.ts';
import { reopenRun, resumeCommand } from './resume.ts';
import { RunResults } from './run-results.ts';
import { findResumedScenarios } from './selection.ts';

const uri = 'features/a.feature';
const resultAt = (line: number, verdict?: Verdict) => scenarioAt(uri, line, verdict);
const definedAt = (line: number, ...texts: string[]) => ({
  ...resultAt(line),
  hash: 'same',
  steps: texts.map((text) => ({ id: text, text, astNodeIds: [] })),
});
const part = (startedMs: number) => ({
  part: {
    request: {} as ConformanceRequest,
    targetHash: 'same',
    startedMs,
    selected: [],
    hashes: { [`${uri}:1`]: 'same' },
  },
});

async function interruptedRun(folder: string, ...results: readonly ScenarioResult[]) {
  const held = await lockResultFolder(path.join(folder, 'run'));
  appendToJournal(held.path, part(0));
  for (const result of results) appendToJournal(held.path, { result, isRerun: false });
  return held;
}

test('a resumed run keeps finished results and their evidence, and deletes that of unfinished scenarios', async () => {
  await using folder = await temporaryFolder();
  await using held = await interruptedRun(folder.path, resultAt(1), resultAt(2, 'fail'));
  const folders = [
    scenarioEvidenceFolder(resultAt(2)),
    scenarioEvidenceFolder(resultAt(2), true),
    scenarioEvidenceFolder(resultAt(3)),
  ];
  const files = folders.map((folder) => path.join(held.path, folder, 'timeline.ndjson'));
  for (const file of files) {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, '');
  }
  appendFileSync(path.join(held.path, 'journal.ndjson'), '{"result":{"uri":"feat');
  const earlier = reopenRun(
    held,
    'same',
    [1, 2, 3].map((line) => definedAt(line)),
  );
  assert.deepEqual(
    earlier.results.map(({ result }) => result.verdict),
    ['pass', 'fail'],
  );
  assert.deepEqual(files.map(existsSync), [true, false, false]);
  appendToJournal(held.path, part(10_000));
  appendToJournal(held.path, { result: { ...resultAt(3), startedMs: 10_500 }, isRerun: false });
  const { results, durationMs } = readJournal(held.path);
  assert.deepEqual([results.length, durationMs], [3, 1_501 + 2_000]);
});

test('the result of a scenario that was edited since is not kept, and is counted', async () => {
  await using folder = await temporaryFolder();
  await using held = await interruptedRun(folder.path, resultAt(1), resultAt(2), resultAt(3));
  const earlier = reopenRun(held, 'same', [definedAt(1), definedAt(2, 'a new step')]);
  assert.deepEqual([earlier.results.map(({ result }) => result.line), earlier.outdated], [[1], 2]);
});

test('a result is kept only while the hash of its scenario is the same', async () => {
  await using folder = await temporaryFolder();
  await using held = await interruptedRun(
    folder.path,
    { ...resultAt(1), hash: 'same' },
    { ...resultAt(2), hash: 'old' },
  );
  const earlier = reopenRun(held, 'same', [definedAt(1), definedAt(2)]);
  assert.deepEqual([earlier.results.map(({ result }) => result.line), earlier.outdated], [[1], 1]);
});

test('results and evidence follow scenarios that have changed places and titles', async () => {
  await using folder = await temporaryFolder();
  const before = [
    { ...resultAt(1, 'fail'), id: 'a', hash: 'same' },
    { ...resultAt(2), id: 'b', hash: 'same' },
  ];
  await using held = await interruptedRun(folder.path, ...before);
  const logOf = (line: number) => path.join(held.path, scenarioEvidenceFolder(resultAt(line)), 'broker-a-0.log');
  for (const { line, id } of before) {
    mkdirSync(path.dirname(logOf(line)), { recursive: true });
    writeFileSync(logOf(line), id);
  }
  const after = [
    { ...definedAt(2), id: 'a' },
    { ...definedAt(1), id: 'b' },
  ];
  const resumed = () =>
    reopenRun(held, 'same', after).results.map(({ result: { id, line, verdict } }) =>
      [id, line, verdict, readFileSync(logOf(line), 'utf8')].join(),
    );
  const expected = ['a,2,fail,a', 'b,1,pass,b'];
  assert.deepEqual([resumed(), resumed()], [expected, expected]);
});

test('a spoiled measurement is repeated, unless the scenario has failed', async () => {
  await using folder = await temporaryFolder();
  const observations = [{ what: overloadedMeasurementNote, value: true, text: '', atMs: 0 }];
  await using held = await interruptedRun(
    folder.path,
    { ...resultAt(1), observations },
    { ...resultAt(2, 'fail'), observations },
  );
  const earlier = reopenRun(held, 'same', [definedAt(1), definedAt(2)]);
  assert.deepEqual([earlier.results.map(({ result }) => result.line), earlier.outdated], [[2], 0]);
});

test('a run is not resumed on a target that has changed, or without a journal', async () => {
  await using folder = await temporaryFolder();
  await using held = await interruptedRun(folder.path, resultAt(1));
  assert.throws(() => reopenRun(held, 'other', [definedAt(1)]), /The target has changed/);
  assert.throws(() => readJournal(folder.path), /cannot be resumed: it has no journal\.ndjson/);
  appendFileSync(path.join(held.path, 'journal.ndjson'), 'null\n');
  assert.throws(() => readJournal(held.path), /journal\.ndjson is damaged/);
});

test('a scenario that had lost messages when it was interrupted stays failed', async () => {
  await using folder = await temporaryFolder();
  await using held = await interruptedRun(folder.path);
  const time = { seconds: 1, nanos: 0 };
  const step = { testCaseStartedId: 'started', testStepId: 'step' };
  const loss = { kind: 'violation', message: 'lost', violations: [{ check: 'no-acknowledged-loss' }] };
  const steps = [{ id: 'text', text: 'nothing is lost', type: 'Outcome', astNodeIds: [] }];
  const exception = { type: 'ConditionFailure', message: 'lost' };
  const messages = [
    { pickle: { id: 'pickle', uri, name: 'scenario 1', location: { line: 1 }, astNodeIds: [], tags: [], steps } },
    { testCase: { id: 'case', pickleId: 'pickle', testSteps: [{ id: 'step', pickleStepId: 'text' }] } },
    { testCaseStarted: { id: 'started', testCaseId: 'case', timestamp: time } },
    { attachment: { ...step, mediaType: failureMediaType, body: JSON.stringify(loss) } },
    { testStepFinished: { ...step, timestamp: time, testStepResult: { duration: time, status: 'FAILED', exception } } },
  ];
  writeFileSync(
    path.join(held.path, 'messages.ndjson'),
    messages.map((message) => `${JSON.stringify(message)}\n`).join(''),
  );
  const verdicts = () =>
    reopenRun(held, 'same', [definedAt(1, 'nothing is lost', 'a later step')]).results.map(
      ({ result }) => result.verdict,
    );
  assert.deepEqual([verdicts(), verdicts()], [['fail'], ['fail']]);
});

test('a rerun that passed does not hide a known issue that now explains the first run', () => {
  const results = new RunResults((some) => [...some], '');
  results.add({ result: resultAt(1, 'deviates'), isRerun: false });
  results.add({ result: resultAt(1, 'pass'), isRerun: true });
  assert.equal(results.all()[0]!.verdict, 'deviates');
});

test('the resume command keeps the same --output', async () => {
  await withEnv({ SWITCHLAB_OUTPUT: 'my results' }, async () => {
    assert.match(resumeCommand('nightly'), / --resume nightly --output 'my results'$/);
  });
});

test('a result without a hash is kept only while the texts of its steps are the same', async () => {
  await using folder = await temporaryFolder();
  const steps = [{ ...failedStepWith([]), status: 'PASSED', text: 'a step' } as const];
  await using held = await interruptedRun(folder.path, { ...resultAt(1), steps }, { ...resultAt(2), steps });
  const earlier = reopenRun(held, 'same', [definedAt(1, 'a step'), definedAt(2, 'an edited step')]);
  assert.deepEqual([earlier.results.map(({ result }) => result.line), earlier.outdated], [[1], 1]);
});

test('a resumed run finds its scenarios after their lines have moved, and refuses to go on without one', async () => {
  await using folder = await temporaryFolder();
  const rows = scenariosWithId('set-shrink-sender');
  const stale = cucumberPathsOf(rows.map((row) => Object.assign({}, row, { line: row.line + 2 })));
  const selected = rows.map(({ id }) => id!);
  appendToJournal(folder.path, { part: { ...part(0).part, selected: undefined as never } });
  await assert.rejects(findResumedScenarios(folder.path, stale, null), /does not record which scenarios/);
  appendToJournal(folder.path, { part: { ...part(0).part, selected } });
  assert.deepEqual((await findResumedScenarios(folder.path, stale, null)).features, cucumberPathsOf(rows));
  appendToJournal(folder.path, { part: { ...part(0).part, selected: [...selected, 'removed'] } });
  await assert.rejects(findResumedScenarios(folder.path, stale, null), /no longer exists \(removed\)/);
});
