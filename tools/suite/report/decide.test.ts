import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeWithRerun } from '../conformance/verdict/confirm.ts';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { failedSteps, isProvenFailure, verdictOfSteps, worstVerdict } from './decide.ts';
import { failedStepWith } from './fixture/failed.ts';
import type { StepResult } from './types.ts';

const loss = failedStepWith([{ check: 'routes' }, { check: 'no-acknowledged-loss' }]);
const unsafe = failedStepWith([{ check: 'contents' }]);
const exit = failedStepWith({ kind: 'process-exit', message: '', fields: { process: 'a', exit: 'exit code 1' } });
const late = failedStepWith([{ check: 'routes' }]);
const open = failedStepWith([{ check: 'routes' }], 'Inconclusive');
const unsupported = failedStepWith([], 'Unsupported');
const passed: StepResult = { ...late, status: 'PASSED' };
const skipped: StepResult = { ...late, status: 'SKIPPED' };

test('the most serious failure of a scenario comes first, and gives its verdict', () => {
  const ranked = [loss, unsafe, exit, late, open, unsupported];
  assert.deepEqual(failedSteps([passed, skipped, ...ranked.toReversed()]), ranked);
  assert.equal(worstVerdict([open, late]), 'fail');
  assert.equal(worstVerdict([unsupported, open]), 'inconclusive');
});

test("a scenario's steps pass despite a failed audit only if all of them ran, and deviate only if all failures are explained", () => {
  const audit: StepResult = { ...late, kind: 'Hook' };
  const credit = { isComplete: true, issues: ['known'] };
  const cases: [StepResult[], string][] = [
    [[passed, audit], 'pass'],
    [[passed, skipped, audit], 'fail'],
    [[audit], 'fail'],
    [[passed], 'fail'],
    [[{ ...late, credit }, audit], 'deviates'],
    [[{ ...late, credit }, late], 'fail'],
    [[{ ...open, credit }], 'fail'],
  ];
  for (const [i, [steps, verdict]] of cases.entries())
    assert.equal(verdictOfSteps({ verdict: 'fail', steps }), verdict, `case ${i}`);
});

test("only a safety violation, a certain loss or a server's exit is a proven failure", () => {
  const undelivered = failedStepWith([{ check: 'timer-delivered' }]);
  const uncertain = failedStepWith([{ check: 'timer-delivered', dependsOnTiming: true }]);
  const clientExit = failedStepWith({ kind: 'process-exit', message: '' });
  const steps = [unsafe, exit, undelivered, late, uncertain, clientExit];
  assert.deepEqual(
    steps.filter((step) => isProvenFailure(scenarioWith('x', step))),
    [unsafe, exit, undelivered],
  );
  assert.equal(isProvenFailure({ ...scenarioWith('x', unsafe), verdict: 'deviates' }), false);
});

test('the failure of a rerun replaces a first result that proved less', () => {
  const first = scenarioWith('x', late);
  assert.deepEqual(mergeWithRerun(first, scenarioWith('x', unsafe)).steps, [unsafe]);
  assert.equal(mergeWithRerun({ ...first, verdict: 'deviates' }, first).verdict, 'fail');
  const missing = failedStepWith([{ check: 'timer-delivered' }], 'Inconclusive');
  assert.equal(mergeWithRerun(scenarioWith('x', missing), first).verdict, 'fail');
});
