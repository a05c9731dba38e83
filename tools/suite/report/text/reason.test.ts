import assert from 'node:assert/strict';
import { test } from 'node:test';
import { migrateResult } from '../migration/results.ts';
import {
  type SendAttempt,
  occurrenceViolations,
  type Violation,
  violationsFromRows,
} from '../../../lab/judge/history/ledger.ts';
import { inAuditPhase } from '../../../lab/audit/audit-phase.ts';
import { ConditionFailure, failureDetails, NotYet, ProcessExit } from '../../../base/errors.ts';
import { shortDeadline, failureOf, timeoutFailure, lapseFailure } from '../../../base/waiting/failed-wait.fixture.ts';
import { until } from '../../../base/waiting/until.ts';
import { describeSends } from '../../../lab/traffic/descriptions.ts';
import { describeFailure } from './plain-failure.ts';
import { failureReasonOf, otherViolationTexts } from './reason.ts';
import type { ScenarioResult, StepResult } from '../types.ts';
import { verdictReasonText, runSummary, stepLines } from '../verdict.ts';
import type { FailureDetails } from '../../../base/failure.ts';
import { failoverFailure } from '../../../lab/assertions/roles/unexpected-failovers.ts';
import type { MasterSwitch } from '../../../lab/cluster/master-switches.ts';
import { reportedViolation } from '../message-verdict.ts';

const step = (kind: string, text: string, failure?: FailureDetails): StepResult => ({
  kind,
  keyword: 'Then',
  text,
  status: failure === undefined ? 'PASSED' : 'FAILED',
  endedMs: 0,
  durationMs: 0,
  message: failure ? 'never read' : null,
  failureDetails: failure,
});

const assertion = (message: string) => new ConditionFailure(message).details;

/** A scenario that fails with these details at a `Then` step, after the master is killed. */
function failing(promise: string, failure: FailureDetails, violations: readonly Violation[] = []): ScenarioResult {
  const steps = [step('Context', 'a group'), step('Action', 'the master is killed'), step('Outcome', promise, failure)];
  const place = { uri: 'f.feature', line: 1, feature: 'f', rule: 'r', name: 'n', requirements: [], tags: [] };
  const none = { observations: [], deviation: null, evidence: null, ledger: null, asked: [] };
  return {
    ...place,
    ...none,
    verdict: 'fail',
    startedMs: 0,
    durationMs: 0,
    steps,
    failure: 'never read',
    failureDetails: failure,
    broken: violations.map(reportedViolation),
  };
}

/** Moves the failure to the final audit, or to another kind of step. */
function inStep(kind: string, scenario: ScenarioResult): ScenarioResult {
  return { ...scenario, steps: [...scenario.steps.slice(0, -1), { ...scenario.steps.at(-1)!, kind }] };
}

test("a timeout's reason states what was expected and seen, and keeps the raw value separate", async () => {
  const refusal = { outcome: 'refused', code: 2, remark: 'in-sync replicas not enough' } as SendAttempt;
  const failure = await timeoutFailure('sends end with SEND_OK', [refusal, refusal], describeSends);
  const scenario = failing('sends are acknowledged', failure);
  assert.equal(
    verdictReasonText(scenario),
    'Expected that sends end with SEND_OK within 0.02 s when the master is killed, but the last 2 sends were refused with code 2 (in-sync replicas not enough). The step was “sends are acknowledged”.',
  );
  assert.equal(failureReasonOf(scenario)!.data, `Last seen: ${JSON.stringify([refusal, refusal])}`);
});

test('a precondition is not named as the event before a failure', () => {
  const scenario = failing('it works', assertion('It did not.'));
  const action = scenario.steps.find(({ kind }) => kind === 'Action')!;
  const steps = scenario.steps.toSpliced(-1, 0, {
    ...action,
    text: 'provided that the group is still in its first epoch',
  });
  assert.equal(verdictReasonText({ ...scenario, steps }), verdictReasonText(scenario));
});

test('the reason for a condition that had to stay true quotes it without negation', async () => {
  const promise = 'no other replica becomes master';
  const scenario = failing(promise, await lapseFailure(promise, 'broker-a-1', (name) => `${name} did`));
  assert.equal(verdictReasonText(scenario), `Expected that ${promise} when the master is killed, but broker-a-1 did.`);
  assert.equal(
    runSummary({ scenarios: [scenario] }),
    `The scenario failed: the step “${promise}” fails when the master is killed.`,
  );
});

test('a wait without a description shows its last value or error without JSON', async () => {
  const seenOf = async (value: unknown) => describeFailure(await timeoutFailure('it is so', value)).seen;
  assert.equal(await seenOf({ master: null, slaves: ['a', 'b'] }), 'the last poll returned master none, slaves [a, b]');
  assert.equal(await seenOf(3), 'the last poll returned 3');
  assert.equal(await seenOf(false), 'the condition was false at the last poll');
  const long = Array.from({ length: 100 }, (_, i) => ({ key: `k${i}` }));
  assert.match(await seenOf(long), /^the last poll returned \[\(key k0\), [^"{]* …$/);
  const throwing = () => Promise.reject(new NotYet('No controller is running.'));
  assert.equal(
    describeFailure(await failureOf(until('a master is elected', throwing, Boolean, shortDeadline, () => 'unused')))
      .text,
    'Expected that a master is elected within 0.02 s, but the last poll reported: No controller is running.',
  );
});

test('a description that throws does not hide the failure', async () => {
  const failure = await lapseFailure('it is so', 3, () => assert.fail());
  assert.equal(describeFailure(failure).text, 'Expected that it is so, but the last poll returned 3.');
});

test("a wait can override its condition's wording, and machine load is mentioned last", async () => {
  const machine = { stretch: () => 2, since: () => null };
  const deadline = { ...shortDeadline, machine, expected: 'the set contains a' };
  const failure = await failureOf(
    until(
      'a in the set',
      () => 'b',
      () => false,
      deadline,
      (set) => `it was {${set}}`,
    ),
  );
  assert.match(
    describeFailure(failure).text,
    /^Expected that the set contains a within 0\.02 s, but it was \{b\}\. The wait was extended to .* busy\.$/,
  );
});

test('a reason keeps values in the middle of a message, and leaves out log lines', () => {
  const epochs = assertion('The epoch list should begin with [[1,0],[2,9]], and is [[1,0]].');
  assert.equal(
    verdictReasonText(failing('it keeps its epochs', epochs)),
    'Expected that it keeps its epochs when the master is killed, but the check failed: The epoch list should begin with [[1, 0], [2, 9]], and is [[1, 0]].',
  );
  const exit = failing('x', new ProcessExit('broker-a-0 ended by itself: exit code 3.\nlast line').details);
  assert.equal(
    verdictReasonText(exit),
    'Expected that every server keeps running when the master is killed, but broker-a-0 ended by itself: exit code 3.',
  );
  assert.equal(failureReasonOf(exit)!.data, 'last line');
  assert.equal(
    verdictReasonText(inStep('Action', failing('it restarts', new NotYet('No NameServer is running.').details))),
    'Expected that the step “it restarts” succeeds, but it failed: No NameServer is running.',
  );
  assert.equal(describeFailure(failureDetails('UNDEFINED')).text, 'No such step exists.');
});

test('an unexpected failover is reported as the failure, or as having preceded it', () => {
  const failover = { from: 'a', to: 'b', masterEpoch: 2, atMs: 0 } as MasterSwitch;
  assert.equal(
    describeFailure(failoverFailure(failover, new ConditionFailure('Nothing is served.')).details).text,
    'Nothing is served. This was preceded by an unexpected failover: b took over from a in epoch 2.',
  );
  assert.equal(
    describeFailure(failoverFailure(failover).details).text,
    'There was an unexpected failover: b took over from a in epoch 2.',
  );
});

test("a run's summary names the most severe failure and the action that led to it", () => {
  const result = failing('no other replica becomes master', assertion('it did'));
  const broken = violationsFromRows('no-acknowledged-loss', [{ key: 'a' }, { key: 'b' }], 'messages are not readable');
  const lost = failing('no message is lost', assertion('unused'), broken);
  assert.equal(
    runSummary({ scenarios: [result, lost] }),
    '2 of 2 scenarios failed, the most serious one because acknowledged messages are lost when the master is killed.',
  );
  assert.equal(
    verdictReasonText(lost),
    '2 messages are not readable (first: key a). Expected that no acknowledged message is lost when the master is killed.',
  );
  assert.equal(failureReasonOf(lost)!.data, broken[0]!.text);
});

test('several actions are listed below the harm, and none is blamed', () => {
  const lost = failing(
    'no message is lost',
    assertion('unused'),
    violationsFromRows('no-acknowledged-loss', [{ key: 'a' }], 'are gone'),
  );
  const after = (...actions: string[]) => ({
    ...lost,
    steps: lost.steps.toSpliced(1, 1, ...actions.map((text) => step('Action', text))),
  });
  const held = 'from now on the master is held before it sends its log';
  for (const scenario of [after(held), after(held, 'the master is killed')]) {
    assert.equal(runSummary({ scenarios: [scenario] }), 'The scenario failed: acknowledged messages are lost.');
    assert.doesNotMatch(verdictReasonText(scenario), / when /);
  }
  assert.deepEqual(stepLines(after(held, 'b', 'c')), ['Steps before the failure:', `  1. ${held}`, '  2. b', '  3. c']);
  assert.deepEqual(stepLines(lost), []);
});

test("a failure in the final audit names the audit's phase", async () => {
  const inAudit = async (act: () => Promise<unknown>, broken?: readonly Violation[]) =>
    verdictReasonText(inStep('Hook', failing('', await failureOf(inAuditPhase('all servers restart', act)), broken)));
  assert.equal(
    await inAudit(() =>
      until(
        'the group is online',
        () => 0,
        Boolean,
        shortDeadline,
        () => 'it has no master',
      ),
    ),
    'Expected that the group is online within 0.02 s when all servers restart, but it has no master.',
  );
  const storm = () => Promise.reject(new ConditionFailure('There was a storm.'));
  assert.equal(
    await inAudit(storm),
    'Expected that the final audit passes when all servers restart, but the check failed: There was a storm.',
  );
  assert.equal(
    await inAudit(
      storm,
      violationsFromRows('new-check' as Violation['check'], [{ atMs: Date.now(), queueId: 1 }], 'queue is wet'),
    ),
    'Queue is wet (queueId 1). Expected that the check “new-check” passes when all servers restart.',
  );
  assert.match(
    await inAudit(storm, occurrenceViolations('new-check' as Violation['check'], [{ n: 1 }], 'it rained')),
    /^Once it rained \(n 1\)\. /,
  );
});

test("a deviation in the format of version 0.1.0 is explained with its requirement's text", () => {
  const known = { ...failing('x', assertion('y')), verdict: 'deviates' as const };
  const deviation = 'CTL-REG-01, >=5.3.2 <=5.3.3, fixed in 5.3.4 (#9403)';
  assert.match(
    verdictReasonText(migrateResult({ ...known, deviation })),
    /^Not true in 5\.3\.2 to 5\.3\.3, fixed in 5\.3\.4 \(#9403\): \w.*\.$/,
  );
});

test('a run with only known issues does not report a count of passed scenarios', () => {
  const known = { ...failing('x', assertion('y')), verdict: 'deviates' as const };
  const passed = { ...known, verdict: 'pass' as const };
  assert.equal(runSummary({ scenarios: [known] }), 'The scenario fails with a known issue.');
  assert.equal(runSummary({ scenarios: [known, known] }), '2 of 2 scenarios fail with known issues.');
  assert.equal(runSummary({ scenarios: [passed, known] }), '1 of 2 scenarios fails with a known issue.');
});

test('each violated check that the reason does not name gets a sentence with its first row', () => {
  const violations = [
    ...violationsFromRows('contents', [{ key: 'a' }, { key: 'b' }], 'messages are changed'),
    ...violationsFromRows('routes', [{ told: 4 }, { told: 3 }], 'routes are wrong'),
    ...violationsFromRows('routes', [{ told: 2 }, { told: 1 }], 'routes are stale'),
  ];
  const scenario = failing('it holds', { kind: 'violation', message: '', violations }, violations);
  assert.deepEqual(otherViolationTexts(scenario), ['Violated routes: 2 routes are wrong (first: told 4).']);
});
