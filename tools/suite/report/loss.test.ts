import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeWithRerun } from '../conformance/verdict/confirm.ts';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { failedStepWith } from './fixture/failed.ts';
import { matchesEarlierLoss, lossOf, lossText } from './loss.ts';

const missing = { check: 'timer-delivered' };
const passed = scenarioWith('x');
const certain = scenarioWith('x', failedStepWith([missing]));
const uncertain = scenarioWith('x', failedStepWith([{ ...missing, dependsOnTiming: true }]));
const noting = (what: string) => ({ ...passed, observations: [{ what, value: 'x', text: '', atMs: 0 }] });

test('missing messages are a loss only if timing cannot explain them', () => {
  const slow = scenarioWith('x', failedStepWith([missing], 'Inconclusive'));
  assert.equal(lossOf(certain).answer, 'yes');
  for (const result of [uncertain, slow, { ...passed, verdict: 'inconclusive' as const }])
    assert.equal(lossOf(result).answer, 'unknown');
  assert.equal(lossOf(noting('anything else')).answer, 'no');
});

test('of two runs, the one with the more certain loss counts', () => {
  assert.equal(lossOf({ ...uncertain, runs: mergeWithRerun(uncertain, certain).runs }).answer, 'yes');
  assert.equal(lossOf({ ...passed, runs: mergeWithRerun(passed, uncertain).runs }).answer, 'unknown');
});

test('a loss is located by its step, not counting hooks, and one in the audit matches any step', () => {
  const step = failedStepWith([{ ...missing, count: 2 }]);
  const { parts } = lossOf(scenarioWith('x', { ...failedStepWith([missing]), kind: 'Hook' }, step));
  assert.equal(lossText(parts), 'timer messages in the final audit, 2 timer messages in step 1');
  const inAudit = parts[0]!;
  const inStep = parts[1]!;
  assert.ok(matchesEarlierLoss(inAudit, [inStep]) && matchesEarlierLoss(inStep, [inAudit]));
  assert.equal(matchesEarlierLoss({ ...inStep, count: 5000 }, parts), false);
  assert.deepEqual(
    [16, 17].map((count) => matchesEarlierLoss({ ...inStep, count }, [inStep])),
    [true, false],
  );
});

test('a loss without a count is never merged into a count, in one run or in two', () => {
  const losing = (...counts: (number | undefined)[]) =>
    scenarioWith('x', failedStepWith(counts.map((count) => ({ check: missing.check, count }))));
  const countsOf = (result: typeof passed) => lossOf(result).parts.map(({ count }) => count);
  assert.deepEqual(countsOf(losing(undefined, undefined)), [undefined]);
  assert.deepEqual(countsOf(losing(2, undefined, 3)), [5, undefined]);
  assert.deepEqual(countsOf({ ...losing(2), runs: mergeWithRerun(losing(2), losing(undefined)).runs }), [2, undefined]);
  assert.deepEqual(countsOf({ ...losing(2), runs: mergeWithRerun(losing(2), losing(3)).runs }), [3]);
});
