import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SendAttempt } from '../../../../lab/judge/history/ledger.ts';
import type { PlanResult, PlanStepResult } from '../../../../lab/upgrade/run/plan-result.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import type { FailoverTrialResults } from '../../guarantees/failover-trial.ts';
import type { RehearsalResult } from '../rehearsal.ts';
import { rehearsalOutcomeOf, rehearsalVerdictOf } from './verdict.ts';
import type { MessageCheck } from '../../../../lab/upgrade/load/message-check.ts';
import { verbs } from '../../../../lab/upgrade/verbs/verbs.ts';
import { unmeasuredCost } from '../../../../suite/failures/costs.ts';
import { comparisonWith, knownLoss, noWrites } from '../../testing/failure-costs.fixture.ts';
import { exitCodeAfter } from '../../testing/conclusion.fixture.ts';
import { measuredOutages } from './measured-outages.ts';
import type { PlanVerb } from '../../../../lab/upgrade/action.ts';

function step(number: number, verb = 'stop', member = 'b0'): ScriptStep {
  const members = [{ name: member }];
  return {
    number,
    stage: 'A stage',
    action: { verb, of: null },
    effects: verbs[verb as PlanVerb].effects,
    members,
    groups: [],
    noReturn: null,
  } as unknown as ScriptStep;
}

const script = [step(1), step(2, 'start')];
const held = (of: ScriptStep): PlanStepResult => ({ step: of, outcome: 'held', ms: 5, reason: null, seen: [] });
const figures = { sent: 9, acknowledged: 6, refused: 2, unknown: 1, unknownStored: 1, readable: 7, delivered: 8 };
const messageCheck: MessageCheck = { lost: [], violations: [], skipped: 0, repeated: 1, figures, text: '9 sends' };
const steps = script.map(held);
const executed: PlanResult = { outcome: 'completed', steps, harms: [], downtimes: [], refusedOnPurpose: 2 };
const good: RehearsalResult = {
  script,
  run: executed,
  messageCheck,
  ownLogs: [],
  pending: [],
  masters: new Map(),
  failover: null,
  wayBack: null,
};
const whole = { ...good, failover: { groups: [], skipped: [] }, wayBack: { ms: 1, failure: null, messageCheck } };
const ownLog = { group: 'g', of: 'b0', bytes: 100, kept: 100 };

/** @param answer the expected beginning of the first line */
function expect(result: Partial<RehearsalResult>, exitCode: number, answer: string, ...lines: readonly RegExp[]): void {
  const verdict = rehearsalVerdictOf({ ...good, ...result });
  const text = verdict.lines.join('\n');
  assert.equal(exitCodeAfter(rehearsalOutcomeOf({ ...whole, ...result })), exitCode, text);
  assert.ok(text.startsWith(answer), text);
  for (const line of lines) assert.match(text, line);
}

test('the first line of the verdict says what was lost and how long writes stopped', () => {
  const downtimes = [
    { group: 'g', ms: 1_250, sinceMs: 0, ended: true },
    { group: 'h', ms: 2_000, sinceMs: 0, ended: true },
    { group: 'i', ms: 90, sinceMs: 0, ended: true },
  ];
  expect(
    { run: { ...executed, downtimes }, ownLogs: [ownLog] },
    0,
    'No acknowledged message was lost. Writes to h stopped for 2.0 s, to g for 1.3 s.\nAll 2 steps succeeded.\n',
    /^Your messages: all 100 bytes of the log of b0 are in the log of the master of g\.$/m,
  );
  expect({}, 0, 'No acknowledged message was lost. Writes stopped as planned, for less than 0.5 s.\n');
  expect(
    { run: { ...executed, refusedOnPurpose: 0 } },
    0,
    'No acknowledged message was lost. Writes were never interrupted.\n',
  );
});

test('the rollback is reported with its duration and losses, or its failure', () => {
  const back = { ms: 12_340, failure: null, messageCheck };
  expect(
    { wayBack: back },
    0,
    'No',
    /^Rollback: the original releases and settings were restored in 12\.3 s, and no acknowledged message was lost\.$/m,
  );
  const failure = 'b0 does not serve.';
  expect({ wayBack: { ...back, failure, messageCheck: null } }, 1, 'No', /^The rollback failed: b0 does not serve\.$/m);
});

test('the page has the number of checked messages that the terminal gives', () => {
  const later = { ...messageCheck, figures: { ...messageCheck.figures, acknowledged: 943 } };
  const { lines, summary } = rehearsalVerdictOf({ ...good, wayBack: { ms: 1, failure: null, messageCheck: later } });
  for (const text of [lines, summary]) assert.match(text.join('\n'), /^Checked.*: 943 acknowledged messages\.$/m);
});

test('a message that is lost or overdue after the rollback fails the rehearsal', () => {
  const after = (check: Partial<MessageCheck>) => ({
    wayBack: { ms: 1, failure: null, messageCheck: { ...messageCheck, ...check } },
  });
  expect(after({ lost: [{}] as unknown as MessageCheck['lost'] }), 1, 'The rollback lost 1 acknowledged message.');
  const failover = { groups: [], skipped: [], elections: [{ group: 'g', stoppedMs: 900 }] };
  const lost = [{}] as unknown as MessageCheck['lost'];
  expect({ ...after({ lost }), failover }, 1, 'The trial election or the rollback lost 1 acknowledged message.');
  const violations = [{ check: 'timer-on-time', rows: [], text: 'late' }] as unknown as MessageCheck['violations'];
  expect(after({ violations }), 1, '1 check failed', /^Failed check timer-on-time, after the rollback: late$/m);
});

test('sends refused during planned downtime are counted separately', () => {
  expect(
    { run: { ...executed, refusedOnPurpose: 1 } },
    0,
    'No',
    /^Of 9 messages sent, 6 were acknowledged\. The other 3 ended as follows: 1 refused during planned downtime, 1 refused outside planned downtime, 1 timed out \(the broker stored 1 of the timed-out messages anyway\)\.$/m,
    /^The brokers stored 7 of the 9 messages, including some that were not acknowledged\. Consumers received 8, including 1 duplicate\.$/m,
  );
});

test('timed-out and under-replicated sends are explained, but only when they occur', () => {
  const linesOf = (more: Partial<typeof figures>) =>
    rehearsalVerdictOf({ ...good, messageCheck: { ...messageCheck, figures: { ...figures, ...more } } }).lines.join(
      '\n',
    );
  assert.match(linesOf({ sent: 12 }), /SLAVE_NOT_AVAILABLE.*\n"Timed out" means/);
  assert.doesNotMatch(linesOf({ sent: 8, unknown: 0, delivered: 6 }), /SLAVE_NOT|timed out/i);
});

test('a run that ended early fails, and the verdict gives the step and the reason', () => {
  const ended = (outcome: 'refused' | 'failed'): PlanResult => ({
    ...executed,
    outcome,
    steps: [held(script[0]!), { ...held(script[1]!), outcome, reason: 'the logs differ' }],
    downtimes: [{ group: 'g', ms: 4_000, sinceMs: 0, ended: false }],
  });
  expect(
    { run: ended('refused'), messageCheck: null },
    1,
    'The rehearsal stopped before step 2 of 2, because the step is unsafe or its preconditions are not met: the logs differ.',
  );
  expect(
    { run: ended('failed'), messageCheck: null },
    1,
    'The upgrade failed at step 2 of 2: the logs differ. Writes to g stopped for 4.0 s and did not resume.',
  );
  const stopped = { ...executed, outcome: 'stopped' as const, steps: [held(script[0]!)] };
  expect({ run: stopped }, 2, 'You stopped the rehearsal after step 1 of 2. No acknowledged message was lost.');
});

test('a lost message or failed check fails the rehearsal, even if every step succeeded', () => {
  const lost = [{ key: 'k' } as SendAttempt];
  expect({ messageCheck: { ...messageCheck, lost } }, 1, '1 acknowledged message was lost. ');
  const violations = [{ check: 'order-within-queue' as const, text: 'swapped', rows: [] }];
  expect(
    { messageCheck: { ...messageCheck, violations } },
    1,
    '1 check failed',
    /^Failed check order-within-queue: swapped$/m,
  );
});

test('messages that consumers skipped fail the rehearsal', () => {
  expect({ messageCheck: { ...messageCheck, skipped: 3 } }, 1, 'Consumers did not receive 3 stored messages. ');
});

test("truncation of the user's commit log fails the rehearsal, unless the plan starts with empty stores", () => {
  const ownLogs = [{ ...ownLog, kept: 40 }];
  const cut = 'Messages from your stores were lost: b0.';
  expect({ ownLogs }, 1, cut, /of the 100 bytes of the log of b0, the master of g has the first 40\.$/m);
  const cleared = { ...executed, steps: [held(step(1, 'clear', 'b0'))] };
  expect({ ownLogs, run: cleared }, 0, 'No', /has the first 40, because this plan starts with empty stores\.$/m);
  const filledAgain = { ...cleared, steps: [...cleared.steps, held(step(2, 'copy', 'b0'))] };
  expect({ ownLogs, run: filledAgain }, 1, cut, /has the first 40\.$/m);
  expect({ ownLogs, run: { ...cleared, steps: [held(step(1, 'clear', 'b1'))] } }, 1, cut, /has the first 40\.$/m);
});

test('deliberate data loss is reported and fails the rehearsal', () => {
  const harms = [
    { unless: 'aligned', what: 'What only the master has is cut.', counted: 'acknowledged messages' },
  ] as const;
  expect({ run: { ...executed, harms } }, 1, 'No', /^Deliberate data loss: What only the master has is cut\.$/m);
});

test("pending messages from the user's stores fail the rehearsal if they are overdue or lost", () => {
  const kept = {
    group: 'g',
    waited: 5,
    isRetired: false,
    delivered: 3,
    repeated: 0,
    waiting: 2,
    givenUp: 0,
    overdue: 0,
    lost: 0,
  };
  expect({ pending: [kept] }, 0, 'No', /^Pending messages in the store of g: 5; delivered: 3; still waiting: 2\.$/m);
  const missing = 'Pending messages from your stores were not delivered: g.';
  const late = /delivered: 3, of which 1 more than once; still waiting: 1; due and not delivered: 1\.$/m;
  expect({ pending: [{ ...kept, repeated: 1, waiting: 1, overdue: 1 }] }, 1, missing, late);
  expect({ pending: [{ ...kept, isRetired: true }] }, 0, 'No', /still waiting: 2, in a group that no longer runs: /m);
  const gone = { ...kept, delivered: 0, waiting: 0, lost: 5 };
  expect({ pending: [gone] }, 1, missing, /lost: 5\.$/m);
  const cleared = { ...executed, steps: [held(step(1, 'clear'))] };
  const ownLogs = [{ ...ownLog, kept: 0 }];
  expect(
    { pending: [gone], ownLogs, run: cleared },
    0,
    'No',
    /lost: 5, because this plan starts with empty stores\.$/m,
  );
});

test('a loss in the trial failover fails the rehearsal, even if the settings allow it', () => {
  const group = { group: 'g', wasSynchronous: true, sent: 9, acknowledged: 7, lost: 7 };
  const trial = (overrides: object) => ({ failover: { groups: [{ ...group, ...overrides }], skipped: [] } });
  expect(
    trial({}),
    1,
    'The steps lost no acknowledged message. Writes stopped as planned, for less than 0.5 s. After the upgrade, a failover of g ',
    /is missing 7\. The old settings allowed no/,
  );
  expect(trial({ wasSynchronous: false }), 1, 'The steps', /is missing 7\. The old settings allowed that too/);
  expect(trial({ acknowledged: 0, lost: 0 }), 0, 'No', /No message was acknowledged while the slaves were frozen/);
  expect(trial({ lost: null }), 2, 'The steps', /left the SyncStateSet/);
  expect(trial({ sent: 0, acknowledged: 0, lost: 0 }), 2, 'No', /inconclusive/);
});

test('messages that are skipped or unreadable after the rollback fail the rehearsal', () => {
  const after = (overrides: Partial<MessageCheck>) => ({
    wayBack: { ms: 1, failure: null, messageCheck: { ...messageCheck, ...overrides } },
  });
  expect(after({ skipped: 2 }), 1, 'Consumers did not receive 2 stored messages.');
  const violations = [{ check: 'no-acknowledged-loss', text: '1 is missing', rows: [] }] as const;
  expect(after({ violations }), 1, '1 check failed', /The rollback failed: 1 is missing/);
});

test('a rehearsal passes only if every trial has a result, and writes resumed after every election', () => {
  const frozen = { group: 'g', wasSynchronous: false, sent: 9, acknowledged: 0, lost: 0 };
  const elected = { group: 'g', stoppedMs: 0 };
  const trial = { groups: [frozen], skipped: [], elections: [elected] };
  const outcomeOf = (overrides: Partial<FailoverTrialResults>) =>
    rehearsalOutcomeOf({ ...whole, failover: { ...trial, ...overrides } });
  assert.equal(outcomeOf({}), 'passed');
  assert.equal(outcomeOf({ elections: [elected, { group: 'h', stoppedMs: null }] }), 'stalled');
  assert.equal(outcomeOf({ groups: [{ ...frozen, acknowledged: 9, lost: null }] }), 'unfinished');
  assert.equal(outcomeOf({ groups: [{ ...frozen, sent: 0 }] }), 'unfinished');
});

test('a violation that a known issue explains is named, and is no pass', () => {
  const result = { ...whole, shownIssues: ['slaves-recreate-all-topics'] };
  assert.equal(rehearsalOutcomeOf(result), 'deviates');
  assert.equal(rehearsalOutcomeOf(result, result.shownIssues), 'passed');
  assert.equal(rehearsalOutcomeOf({ ...result, presentIssues: result.shownIssues }), 'passed');
  assert.match(rehearsalVerdictOf(result).summary.at(-1)!, /known issue slaves-recreate-all-topics/);
});

test('an unaccepted loss or known issue stands although a trial is unfinished, and an accepted one hides nothing', () => {
  const groups = [{ group: 'g', wasSynchronous: false, sent: 9, acknowledged: 7, lost: 7 }];
  const lossy = { ...whole, failover: { groups, skipped: [] } };
  assert.equal(rehearsalOutcomeOf({ ...lossy, wayBack: null }), 'lossy');
  assert.equal(rehearsalOutcomeOf({ ...lossy, wayBack: null }, ['trial-loss']), 'unfinished');
  assert.equal(rehearsalOutcomeOf(lossy, ['trial-loss']), 'passed');
  assert.equal(rehearsalOutcomeOf({ ...good, shownIssues: ['slaves-recreate-all-topics'] }), 'deviates');
});

test('a rehearsal without the trials, or without a rollback that is possible, is unfinished', () => {
  assert.equal(rehearsalOutcomeOf({ ...whole, failover: null }), 'unfinished');
  assert.equal(rehearsalOutcomeOf({ ...whole, wayBack: null }), 'unfinished');
  assert.equal(rehearsalOutcomeOf({ ...whole, wayBack: null, script: [{ ...step(1), noReturn: 'Gone.' }] }), 'passed');
});

test('writes that do not resume fail the rehearsal, unless the user stopped it', () => {
  const run = { ...executed, downtimes: [{ group: 'g', ms: 600_000, sinceMs: 0, ended: false }] };
  assert.equal(rehearsalOutcomeOf({ ...whole, run }), 'failed');
  assert.equal(rehearsalOutcomeOf({ ...whole, run: { ...run, outcome: 'stopped' } }), 'unfinished');
});

function outcomeWith(accepted: readonly string[], ...measured: Parameters<typeof comparisonWith>) {
  return rehearsalOutcomeOf({ ...whole, failures: [comparisonWith(...measured)] }, accepted);
}

test('a loss after a failure leaves the procedure working, and passes only as the accepted issue that explains it', () => {
  assert.equal(outcomeWith(['lone'], knownLoss), 'passed');
  assert.equal(outcomeWith([], knownLoss), 'weakened');
  assert.equal(outcomeWith(['another', 'trial-loss'], knownLoss), 'weakened');
  assert.equal(outcomeWith(['lone'], { ...knownLoss, knownIssues: ['lone', 'another'] }), 'weakened');
  for (const wasSynchronous of [true, false])
    assert.equal(
      outcomeWith(['lone', 'trial-loss'], { ...knownLoss, knownIssues: [] }, { wasSynchronous }),
      'weakened',
    );
  const failures = [comparisonWith(knownLoss)];
  expect({ failures }, 1, 'The steps lost no', /^.*replication was synchronous before/);
  const lostInSteps = { ...messageCheck, lost: [{ key: 'k' }] } as unknown as MessageCheck;
  assert.equal(rehearsalOutcomeOf({ ...whole, failures, messageCheck: lostInSteps }, ['lone']), 'failed');
});

test('a loss that the new settings allow can be accepted only if the old ones allowed it too', () => {
  const allowed = { loss: 'yes', lost: 4, allowed: 4 } as const;
  assert.equal(outcomeWith(['trial-loss'], allowed), 'weakened');
  assert.equal(outcomeWith([], allowed, { wasSynchronous: false }), 'lossy');
  assert.equal(outcomeWith(['trial-loss'], allowed, { wasSynchronous: false }), 'passed');
});

test('a check that fails after a failure, without a loss, blocks only an upgrade that makes it fail', () => {
  const diverged = { unexplained: ['replica-log'], reason: 'The logs differ.' };
  expect({ failures: [comparisonWith(diverged)] }, 1, 'No', /cut off in g: .*cannot be accepted\. The logs differ/);
  assert.equal(outcomeWith([], diverged, { before: diverged }), 'passed');
  const known = { auditIssues: ['probe'] };
  assert.equal(outcomeWith([], known), 'deviates');
  assert.equal(outcomeWith(['probe'], known), 'passed');
  assert.equal(outcomeWith([], known, { before: known }), 'passed');
  assert.equal(outcomeWith([], {}, { before: { ...knownLoss, ...diverged } }), 'passed');
});

test('writes must resume where a master can be replaced, and where they resumed before', () => {
  assert.equal(outcomeWith([], noWrites), 'stalled');
  assert.equal(outcomeWith([], noWrites, { mode: 'fixed' }), 'passed');
  assert.equal(outcomeWith([], noWrites, { failure: 'slave killed' }), 'passed');
  assert.equal(outcomeWith([], noWrites, { failure: 'slave killed', before: {} }), 'stalled');
  assert.equal(outcomeWith(['replication'], noWrites, { failure: 'slave killed', before: {} }), 'passed');
});

test('a failure without a result after the upgrade is no pass', () => {
  const unknown = unmeasuredCost('No election.');
  expect({ failures: [comparisonWith(unknown)] }, 2, 'The steps lost no', /has no result\. No election\./);
  assert.equal(outcomeWith([], { reason: 'The audit timed out.' }), 'unfinished');
  assert.equal(outcomeWith([], {}, { before: unknown }), 'passed');
});

test('a group that producers only skipped is reported, but not as an outage', () => {
  const downtimes = [{ group: 'g', ms: 20_000, sinceMs: 0, ended: true }];
  const gaps = [{ group: 'g', ms: 20_000, steps: [{ number: 2, ms: 20_000 }], isSkipped: true }] as const;
  const run = { ...executed, refusedOnPurpose: 0, downtimes, gaps };
  expect(
    { run },
    0,
    'No acknowledged message was lost. Writes were never interrupted.',
    /skipped g for up to 20\.0 s.*out of order/,
  );
  assert.deepEqual(measuredOutages({ ...good, run }), []);
});

test('a rehearsal without evidence for a required check is unfinished', () => {
  const evidence = { checked: [], unproved: ['replica-log'], violations: [] } as const;
  expect({ evidence }, 2, 'No', /^Required checks had no evidence: replica-log\.$/m);
  assert.equal(rehearsalOutcomeOf({ ...whole, evidence }), 'unfinished');
});

test('a known loss blocks only if the same failure did not have it before the upgrade', () => {
  const outcome = (after: object, before: object) =>
    rehearsalOutcomeOf({ ...whole, failures: [comparisonWith(after, { before })] });
  const unexplained = { ...knownLoss, knownIssues: [] };
  assert.equal(outcome(knownLoss, knownLoss), 'passed');
  assert.equal(outcome(knownLoss, { knownIssues: ['lone'] }), 'weakened');
  assert.equal(outcome(knownLoss, { ...knownLoss, knownIssues: ['other'] }), 'weakened');
  assert.equal(outcome(unexplained, unexplained), 'weakened');
});
