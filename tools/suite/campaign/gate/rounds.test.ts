import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SimulationRunner } from '../simulated/runner.ts';
import { BuildRuns, type GateCase } from './build-runs.ts';
import { BuildChanges } from './changes.ts';
import { inventoryOf, traceOf } from './inventory.fixture.ts';
import { buildOnlyLossLines, countLoneLosses, runLossyAttemptsOnBaseline } from './lone-losses.ts';
import { ComparisonRounds } from './rounds.ts';
import { RunCache } from './run-cache.ts';
import type { RunObservation } from './symptoms.ts';

type Behavior = (cell: number, attempt: number) => Partial<RunObservation>;

const names = Array.from({ length: 100 }, (_, i) => String(i));
const changes = new BuildChanges(inventoryOf({ 'p.A.run()V': 2 }), inventoryOf({ 'p.A.run()V': 1 }));
const roundOptions = { changes, isCell: () => true, level: 0.01, workers: 2, stop: new AbortController().signal };
const loss = { symptoms: { 'no-acknowledged-loss': 2 }, lost: { 'no-acknowledged-loss': 2 } };

function buildOf(behavior: Behavior) {
  const log: string[] = [];
  const caseOf = (name: string): GateCase => ({
    run: async (_, attempt) => {
      log.push(`${name}/${attempt}`);
      return { symptoms: {}, resembles: [], ...behavior(Number(name), attempt) };
    },
    show: () => assert.fail(),
    replay: (attempt) => `replay ${name}/${attempt}`,
  });
  const cases = new Map(names.map((name) => [name, caseOf(name)]));
  return { log, runs: new BuildRuns({ cases, runners: [{}, {}] as SimulationRunner[], cache: new RunCache() }) };
}

async function compare(ofBuild: Behavior, ofBaseline: Behavior, isCached = true) {
  const build = buildOf(ofBuild);
  const baseline = buildOf(ofBaseline);
  if (isCached) await baseline.runs.observe(names, [0]);
  const builds = { build: build.runs, baseline: baseline.runs };
  const rounds = new ComparisonRounds(names, builds, roundOptions);
  await rounds.run();
  return { rounds, builds, log: build.log, baselineLog: baseline.log };
}

test('only the cases that execute the change run on the build, whether or not the baseline is cached', async () => {
  const stock: Behavior = (cell) => ({ trace: traceOf([Number(cell % 40 === 10)]) });
  for (const isCached of [true, false]) {
    const { rounds, log } = await compare(stock, stock, isCached);
    assert.deepEqual(log, ['10/0', '50/0', '90/0']);
    assert.equal(rounds.leftOut.length, 97);
  }
});

test('the case that executes the change most often runs first, and its regression ends the run', async () => {
  const stock: Behavior = (cell) => ({ trace: traceOf([cell === 77 ? 2 : 1]) });
  const { rounds, log } = await compare((cell) => ({ ...stock(cell, 0), ...(cell === 77 && loss) }), stock);
  assert.deepEqual(rounds.last.worse[0]?.cases, ['77']);
  assert.equal(log[0], '77/0');
  assert.ok(log.length <= 16, String(log));
});

test('scenarios alternate with cells, although every cell executes the change more often', async () => {
  const isCell = (name: string) => Number(name) < 50;
  const stock: Behavior = (number) => ({ trace: traceOf([(number < 50 ? 10 : 1) + Number(number % 50 === 7)]) });
  const build = buildOf(stock);
  const baseline = buildOf(stock);
  await baseline.runs.observe(names, [0]);
  await new ComparisonRounds(names, { build: build.runs, baseline: baseline.runs }, { ...roundOptions, isCell }).run();
  assert.deepEqual(build.log.slice(0, 4), ['7/0', '57/0', '0/0', '50/0']);
});

/** Case 0 runs first, and loses messages with every sixth seed. */
const rareLoss: Behavior = (number, attempt) => (number === 0 && attempt % 6 === 1 ? loss : {});
const rareSuspect: Behavior = (number, attempt) => rareLoss(number, attempt === 0 ? 1 : attempt);

test('a weak suspect does not delay a plain regression in a later round', async () => {
  const { rounds, log } = await compare(
    (number, attempt) => (number === 30 ? { symptoms: { diverged: 1 } } : rareSuspect(number, attempt)),
    () => ({}),
  );
  assert.equal(rounds.last.worse[0]?.symptom, 'diverged');
  assert.ok(!log.includes('0/8'), String(log));
});

test('a weak suspect is still tested to the end, even if the time runs out after it was postponed', async () => {
  for (const lastCase of [0, 5, 20, 99]) {
    const timeLimit = new AbortController();
    const build = buildOf((number, attempt) => {
      if (number === lastCase && attempt === Number(number === 0)) timeLimit.abort();
      return rareSuspect(number, attempt);
    });
    const builds = { build: build.runs, baseline: buildOf(() => ({})).runs };
    const rounds = new ComparisonRounds(names, builds, { ...roundOptions, stop: timeLimit.signal });
    await rounds.run();
    assert.ok(build.log.includes('0/12'), `stopped in case ${lastCase}`);
  }
});

test('a filled cache clears a suspect without a further run of the baseline', async () => {
  const often: Behavior = (cell, attempt) => (cell === 3 && attempt !== 0 ? { symptoms: { repeats: 9 } } : {});
  const filled = await compare(often, often);
  await filled.rounds.cacheScreeningRuns();
  assert.equal(filled.builds.baseline.cachedCount, 3 * names.length);
  const build = buildOf((cell) => often(cell, 1));
  const builds = { build: build.runs, baseline: filled.builds.baseline };
  const rounds = new ComparisonRounds(names, builds, roundOptions);
  await rounds.run();
  assert.deepEqual(rounds.last, { worse: [], undecided: [], suspects: 0 });
  assert.equal(filled.baselineLog.length, 3 * names.length);
});

test('an empty cache does not delay a plain regression', async () => {
  const { rounds, baselineLog } = await compare(
    () => loss,
    () => ({}),
    false,
  );
  assert.equal(rounds.last.worse.length, 1);
  assert.ok(baselineLog.length < 40);
});

test("a run with the baseline's digest is not repeated, although other seeds lack its symptom", async () => {
  const withDigest =
    (digest: string): Behavior =>
    (cell, attempt) => ({ trace: traceOf([1], digest), ...(cell === 3 && attempt === 0 && loss) });
  assert.equal((await compare(withDigest('a'), withDigest('a'))).log.length, 100);
  assert.ok((await compare(withDigest('b'), withDigest('a'))).log.length > 100);
});

test('a symptom that is rare in each case, and never recurs in it, is found once all have run', async () => {
  const { rounds } = await compare(
    (cell, attempt) => (cell % 6 === 0 && attempt === 0 ? loss : {}),
    () => ({}),
  );
  assert.equal(rounds.last.worse[0]?.cases.length, 100);
});

test('a loss that only the build has is kept with its replay, although new seeds pass', async () => {
  const other = { symptoms: { 'timer-delivered': 1 }, lost: { 'timer-delivered': 1 } };
  const ofBuild: Record<string, Partial<RunObservation>> = { '1/0': loss, '1/2': other, '1/3': other, '2/0': loss };
  const ofBaseline: typeof ofBuild = { '1/3': other, '2/0': loss, '3/0': loss };
  const { rounds, builds } = await compare(
    (cell, attempt) => ofBuild[`${cell}/${attempt}`] ?? {},
    (cell, attempt) => ofBaseline[`${cell}/${attempt}`] ?? {},
  );
  await runLossyAttemptsOnBaseline(builds);
  assert.deepEqual(rounds.last.worse, []);
  assert.deepEqual(buildOnlyLossLines(builds, ''), [
    '- 1: 2 in no-acknowledged-loss\n  replay 1/0',
    '- 1: 1 in timer-delivered\n  replay 1/2',
  ]);
  assert.deepEqual(countLoneLosses(builds), { build: 2, baseline: 1 });
});
