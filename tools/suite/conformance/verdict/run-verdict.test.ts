import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deliveryWaitId } from '../../../base/retry-rule.ts';
import type { RecordedResult } from '../../../model/known-issues/recorded-results.ts';
import { baselineOfRun, withBaselineComparison } from '../../published/compare.ts';
import { compareRuns } from '../../published/run-differences.ts';
import { worstResultsByScenario } from '../../published/standing.ts';
import { failedStepWith } from '../../report/fixture/failed.ts';
import { fixtureReport } from '../../report/fixture/run.ts';
import type { ScenarioResult, StepResult } from '../../report/types.ts';
import { mergeWithRerun } from './confirm.ts';
import { failOnSummaryText } from '../../report/text/fail-on.ts';
import { conformanceExitCode } from './exit-code.fixture.ts';
import { scenarioWith } from '../scenario.fixture.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

const passed = scenarioWith('x');
const failed = scenarioWith('x', failedStepWith([{ check: 'contents' }]));
const knownLoss = (count: number): ScenarioResult => ({
  ...scenarioWith('x', failedStepWith([{ check: 'no-acknowledged-loss', count }])),
  verdict: 'deviates',
  knownIssues: ['lone-master-acknowledges'],
});
const comparedWith = (before: ScenarioResult, now: ScenarioResult) =>
  withBaselineComparison([now], baselineOfRun(fixtureReport([before])));

test('exit codes without --fail-on, and with new, loss and both', () => {
  const unread = { what: auditNotes.notChecked, value: auditNotes.unreadMessages, text: '', atMs: 0 };
  const other = { ...passed, id: 'other' };
  const knownIssue = { ...failed, verdict: 'deviates' } as const;
  const cases: [string, before: ScenarioResult, now: ScenarioResult, codes: number[]][] = [
    ['a pass', passed, passed, [0, 0, 0, 0]],
    ['a new failure', passed, failed, [1, 1, 1, 1]],
    ['the same failure', failed, failed, [1, 0, 1, 0]],
    ['a failure without a baseline', other, failed, [1, 1, 1, 1]],
    ['a failure of an edited scenario', { ...failed, hash: 'a' }, { ...failed, hash: 'b' }, [1, 1, 1, 1]],
    ['a new known loss', passed, knownLoss(5), [1, 1, 1, 1]],
    ['the same known loss', knownLoss(5), knownLoss(9), [1, 0, 1, 1]],
    ['a known loss that has grown', knownLoss(5), knownLoss(182), [1, 2, 1, 1]],
    ['one that has grown in both runs', knownLoss(5), mergeWithRerun(knownLoss(182), knownLoss(90)), [1, 2, 1, 1]],
    ['one that has grown in only one', knownLoss(5), mergeWithRerun(knownLoss(182), knownLoss(7)), [1, 0, 1, 1]],
    ['a known loss without a baseline', other, knownLoss(5), [1, 2, 1, 1]],
    ['messages that were not checked', passed, { ...passed, observations: [unread] }, [0, 0, 2, 2]],
    [
      'a known issue after which messages were not checked',
      knownIssue,
      { ...knownIssue, observations: [unread] },
      [1, 2, 1, 2],
    ],
    ['no result', passed, { ...passed, verdict: 'inconclusive' }, [2, 2, 2, 2]],
  ];
  const options = [undefined, ['new'], ['loss'], ['new', 'loss']] as const;
  for (const [name, before, now, codes] of cases) {
    const scenarios = comparedWith(before, now);
    assert.deepEqual(
      options.map((failOn) => conformanceExitCode({ scenarios, failOn })),
      codes,
      name,
    );
  }
});

test('a list excuses a scenario only if it has all of its known issues, and nothing else has failed', () => {
  const knownFailing = { file: 'list', lines: { 'lone-master-acknowledges': 1 } };
  const cases: [string, ScenarioResult, codes: number[]][] = [
    ['a listed issue', knownLoss(5), [1, 0]],
    ['a further issue', { ...knownLoss(5), knownIssues: ['lone-master-acknowledges', 'queued-set-changes'] }, [1, 1]],
    ['a further failure', { ...knownLoss(5), verdict: 'fail' }, [1, 1]],
    ['a step that could not be completed', { ...knownLoss(5), verdict: 'inconclusive' }, [1, 2]],
    ['a proven loss without a cause', { ...knownLoss(5), verdict: 'inconclusive', knownIssues: [] }, [1, 1]],
  ];
  for (const [name, result, codes] of cases) {
    const scenarios = [result];
    assert.deepEqual(
      [conformanceExitCode({ scenarios }), conformanceExitCode({ scenarios, knownFailing })],
      codes,
      name,
    );
  }
});

test('the last lines of a gated run name the scenarios that decided', () => {
  const scenarios = comparedWith(passed, knownLoss(5));
  assert.equal(
    failOnSummaryText({ scenarios, failOn: ['new'] }),
    '--fail-on new: failed in 1 scenario (x). Exit code 1.',
  );
  assert.equal(failOnSummaryText({ scenarios }), null);
});

test('a proven failure outranks an invalid scenario, which outranks other failures; a run that proved nothing exits with 2', () => {
  const invalid = scenarioWith('x', failedStepWith({ kind: 'invalid-scenario', message: '' }, 'ScenarioError'));
  const late = scenarioWith('x', failedStepWith([{ check: 'routes' }]));
  const unsupported = { ...passed, verdict: 'unsupported' } as const;
  const cases: [string, Parameters<typeof conformanceExitCode>[0], number][] = [
    ['an empty shard', { scenarios: [] }, 0],
    ['a liveness failure', { scenarios: [passed, late] }, 1],
    ['invalid, and a liveness failure', { scenarios: [invalid, late] }, 3],
    ['invalid, and a safety violation', { scenarios: [invalid, late, failed] }, 1],
    ['invalid, and a gated loss', { scenarios: [invalid, knownLoss(1)], failOn: ['loss'] }, 1],
    ['incomplete', { scenarios: [passed], left: 1 }, 2],
    ['all unsupported', { scenarios: [unsupported] }, 2],
    ['some unsupported', { scenarios: [passed, unsupported] }, 0],
    ['a pass without a baseline', { scenarios: [passed], failOn: ['new'] }, 0],
  ];
  for (const [name, report, code] of cases) assert.equal(conformanceExitCode(report), code, name);
});

test('a gate that did not fail says whether it passed, or why it has no answer', () => {
  const textOf = (scenario: ScenarioResult, left = 0) =>
    failOnSummaryText({ scenarios: [scenario], left, failOn: ['loss'] })!;
  assert.match(textOf(passed), /: passed\./);
  assert.match(textOf(passed, 1), /the run is incomplete/);
  assert.match(textOf({ ...passed, verdict: 'inconclusive' }), /no answer for 1 scenario \(x\)/);
});

const gate = (before: readonly ScenarioResult[], now: readonly ScenarioResult[]) => {
  const code = conformanceExitCode({
    scenarios: withBaselineComparison(now, baselineOfRun(fixtureReport(before))),
    failOn: ['new'],
  });
  assert.equal(compareRuns(fixtureReport(before), fixtureReport(now)).worse, code !== 0);
  return code;
};

test('a gate has no answer if it cannot run a scenario that the baseline decided', () => {
  const other = scenarioWith('other');
  const unsupported = { ...passed, verdict: 'unsupported' } as const;
  assert.equal(gate([other, passed], [other, unsupported]), 2);
  assert.equal(gate([other, unsupported], [other, unsupported]), 0);
});

test('a failure of the baseline covers no other failure', () => {
  const x = (...steps: StepResult[]) => scenarioWith('x', ...steps);
  const inAudit = (step: StepResult) => ({ ...step, kind: 'Hook' });
  const contents = failedStepWith([{ check: 'contents' }]);
  const fine = { ...contents, status: 'PASSED' } as const;
  const timeout = failedStepWith({ kind: 'timeout', message: '' });
  const crash = failedStepWith(
    { kind: 'process-exit', message: '', fields: { process: 'broker-a-0', exit: 'exit code 1' } },
    'ProcessExit',
  );
  const losing = (count: number) => x(failedStepWith([{ check: 'no-acknowledged-loss', count }]));
  const cases: [string, before: ScenarioResult, now: ScenarioResult][] = [
    ['an additional crash', failed, x(contents, inAudit(crash))],
    ['a second violation', failed, x(contents, inAudit(failedStepWith([{ check: 'one-value-per-place' }])))],
    ['a timeout in another step', x(fine, fine, timeout), x(timeout)],
    ['a larger loss in the rerun', losing(5), mergeWithRerun(losing(5), losing(900))],
    [
      'a crash of another role',
      x(crash),
      x({ ...crash, failureDetails: { ...crash.failureDetails!, fields: { process: 'controller-0' } } }),
    ],
    ['a crash in the rerun', failed, mergeWithRerun(failed, x(crash))],
  ];
  for (const [name, before, now] of cases) assert.deepEqual([gate([before], [now]), gate([now], [now])], [1, 0], name);
});

test('an old loss of unknown size does not cover a loss in a scenario that passes today', () => {
  const results = [
    { scenario: 'x', verdict: 'deviates', loss: 'yes', issues: ['lone-master-acknowledges'] },
    { scenario: 'x', verdict: 'pass', hash: 'today' },
  ] satisfies RecordedResult[];
  const standings = worstResultsByScenario([{ release: '5.5.1', purpose: 'suite', started: '2026-01-01', results }]);
  const scenarios = withBaselineComparison([{ ...knownLoss(500), hash: 'today' }], { release: '5.5.1', standings });
  assert.equal(conformanceExitCode({ scenarios, failOn: ['new'] }), 1);
});

test('a rerun that passes does not make missing messages flaky', () => {
  const uncertain = failedStepWith([{ check: 'no-acknowledged-loss', count: 1, dependsOnTiming: true }]);
  for (const step of [uncertain, failedStepWith({ kind: 'timeout', id: deliveryWaitId, message: '' })])
    assert.equal(conformanceExitCode({ scenarios: [mergeWithRerun(scenarioWith('x', step), passed)] }), 1);
});
