// The known issues of 5.5.1 must explain the losses that they cause, and no others.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ViolatedInvariant } from '../../base/failure.ts';
import { auditNotes } from '../../lab/audit/notes.ts';
import { isLoss } from '../../lab/check/checks.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { compareRuns } from '../published/run-differences.ts';
import { verdictOfSteps } from '../report/decide.ts';
import { failedStepWith } from '../report/fixture/failed.ts';
import { fixtureReport } from '../report/fixture/run.ts';
import { applicableIssues, applyKnownIssues } from '../report/known-issues.ts';
import { lossOf } from '../report/loss.ts';
import { overloaded, type ScenarioResult } from '../report/types.ts';
import { reasonOf, runSummary } from '../report/verdict.ts';
import { joined } from './confirm.ts';
import { exitCodeOf } from './exit-code.ts';
import { scenarioWith } from './scenario.fixture.ts';

const issues = applicableIssues(knownIssues(), [{ role: 'broker', version: '5.5.1', original: false }]);
const zeroMs = Date.parse('2026-01-01T10:00:00Z');
const settings = [{ enableControllerMode: 'true', allAckInSyncStateSet: 'true', timerWheelEnable: 'true' }];

/** Times are in ms after `zeroMs`. */
type Line = readonly [atMs: number, text: string];
type Send = readonly [sentMs: number, answeredMs: number];

const elected: Line = [-60_000, 'Begin to change to master'];
const alone: Line = [0, 'Notify the syncStateSet has been changed into [1].'];
const refused: Line = [3000, 'Error happen when change SyncStateSet, oldSyncStateSet:[1, 2], newSyncStateSet:[1]'];
const replacedAt = (atMs: number): Line => [atMs, 'Begin to change to slave'];

function lossOfSends(...relative: readonly Send[]): ViolatedInvariant {
  const sends = relative.map(([sentMs, answeredMs]) => [zeroMs + sentMs, zeroMs + answeredMs] as const);
  const origin = { broker: 'broker-a-0', fromMs: sends[0]![1], untilMs: sends.at(-1)![1], sends };
  return { check: 'no-acknowledged-loss', count: sends.length, origins: [origin] };
}

function assessed(result: ScenarioResult, own: readonly Line[], other: readonly Line[] = []): ScenarioResult {
  const logOf = (lines: readonly Line[]) =>
    lines.map(([atMs, text]) => `${new Date(zeroMs + atMs).toISOString().slice(11, 23)} INFO ${text}\n`).join('');
  const processes = [own, other].map((lines, i) => ({ name: `broker-a-${i}`, settings, logs: () => [logOf(lines)] }));
  return applyKnownIssues([result], issues, () => processes)[0]!;
}

const losing = (...sends: readonly Send[]) => scenarioWith('five-failovers', failedStepWith([lossOfSends(...sends)]));
const causesOf = ({ verdict, knownIssues: ids }: ScenarioResult) => (verdict === 'deviates' ? ids : verdict);
const exitCode = (result: ScenarioResult) => exitCodeOf({ scenarios: [result] });

test('a lone master explains only what it acknowledged between dropping its slave and being replaced', () => {
  const causeOf = (log: readonly Line[], ...sends: readonly Send[]) => causesOf(assessed(losing(...sends), log));
  const log = [elected, alone, refused, replacedAt(9000)];
  assert.deepEqual(causeOf(log, [-500, 1], [8000, 8001]), ['lone-master-acknowledges']);
  assert.deepEqual(causeOf([elected, alone], [8000, 8001]), ['lone-master-acknowledges']);
  assert.equal(causeOf([], [0, 1]), 'fail');
  assert.equal(causeOf([elected, refused], [0, 1]), 'fail');
  assert.equal(causeOf(log, [-4000, -3999], [0, 1]), 'fail');
  assert.equal(causeOf(log, [0, 1], [200_000, 200_001]), 'fail');
  assert.equal(causeOf([elected, alone, [50, 'SyncStateSet changed from [1, 2] to [1]']], [900, 901]), 'fail');
  assert.equal(causeOf([elected, [0, 'The slave 2 has caught up'], alone], [900, 901]), 'fail');
});

test('a master that keeps acknowledging after it was replaced is not a known issue', () => {
  const result = assessed(losing([-20, 1], [500, 501], [900, 901]), [elected, replacedAt(-30), alone]);
  assert.equal(exitCode(result), 1);
  assert.match(reasonOf(result), /Known issues \(lone-master-acknowledges\) do not explain 2 of the lost messages\.$/);
});

test('a change of role explains only the sends that were in flight', () => {
  const log: Line[] = [elected, replacedAt(0), [50, 'Change ha to slave success'], [800, 'Begin to change to master']];
  assert.deepEqual(causesOf(assessed(losing([-5, 20]), log)), ['replaced-master-skips-its-slaves']);
  assert.deepEqual(causesOf(assessed(losing([-300, 900]), log)), ['waiting-sends-acknowledged-after-truncation']);
  assert.equal(causesOf(assessed(losing([-30, -20]), log)), 'fail');
  assert.equal(causesOf(assessed(losing([4000, 4001]), log)), 'fail');
});

test("an issue's own scenario needs its mechanism too", () => {
  const result = { ...losing([0, 1]), id: 'killed-between-truncation-and-copy' };
  const electedIn = (epoch: number): Line[] => [[-5000, `Begin to change to master, new Epoch:${epoch}`]];
  assert.equal(causesOf(assessed(result, [])), 'fail');
  assert.equal(causesOf(assessed(result, electedIn(1))), 'fail');
  assert.equal(causesOf(assessed(result, [], electedIn(2))), 'fail');
  assert.deepEqual(causesOf(assessed(result, electedIn(2))), ['truncated-messages-come-back']);
});

test('undelivered messages are a known issue only as the consequence of a loss that it explains', () => {
  const timeout = failedStepWith({ kind: 'timeout', id: 'acknowledged-delivered', message: '' });
  const audit = { ...failedStepWith([lossOfSends([0, 1])]), kind: 'Hook' };
  const log = [elected, alone, refused];
  assert.equal(causesOf(assessed(scenarioWith('x', timeout), log)), 'fail');
  assert.deepEqual(causesOf(assessed(scenarioWith('x', timeout, audit), log)), ['lone-master-acknowledges']);
});

test('the timer explains only the messages that it logs as dropped', () => {
  const lost = (...keys: string[]) =>
    scenarioWith('x', failedStepWith([{ check: 'waiting', id: 'undelivered', count: keys.length, keys }]));
  const log: Line[] = [[0, 'Message processing failed after 3 retries. Msg: properties={KEYS=timer-12, A=b}']];
  assert.deepEqual(causesOf(assessed(lost('timer-12'), [], log)), ['timer-messages-dropped-after-three-tries']);
  assert.equal(causesOf(assessed(lost('timer-1'), [], log)), 'fail');
  assert.equal(causesOf(assessed(lost('timer-12', 'delayed'), [], log)), 'fail');
});

test('every symptom that is a loss has a mechanism, and the final audit lets no loss pass', () => {
  for (const { id, shows = [], audit } of knownIssues()) {
    const hasLoss = (signature: { readonly check?: readonly string[]; readonly id?: readonly string[] }) =>
      signature.check?.some((check) => isLoss({ check, id: signature.id?.[0] }));
    for (const { failure, loses } of shows) assert.equal(loses !== undefined, failure.some(hasLoss), id);
    assert.ok(!audit?.findings?.some(hasLoss), id);
  }
});

test('overload excuses a liveness violation beside a known loss, and nothing else', () => {
  const causeOf = (check: string, isOverloaded: boolean) => {
    const step = failedStepWith([{ check }, lossOfSends([0, 1])], 'ConditionFailure', isOverloaded);
    const observations = isOverloaded ? [{ what: overloaded, value: 9, text: '', atMs: 0 }] : [];
    return causesOf(assessed({ ...scenarioWith('x', step), observations }, [elected, alone]));
  };
  assert.deepEqual(causeOf('routes', true), ['lone-master-acknowledges']);
  assert.equal(causeOf('routes', false), 'fail');
  assert.equal(causeOf('contents', true), 'fail');
});

test('neither load nor a retry excuses the exit of a server, unless the system killed it', () => {
  const codeAfter = (exit: string, isOverloaded: boolean) => {
    const details = { kind: 'process-exit', message: '', fields: { process: 'broker-a-0', exit } } as const;
    const first = scenarioWith('x', failedStepWith(details, 'ProcessExit', isOverloaded));
    return exitCode(joined(first, scenarioWith('x')));
  };
  assert.deepEqual([codeAfter('exit code 1', false), codeAfter('exit code 1', true)], [1, 1]);
  assert.equal(
    scenarioWith(
      'x',
      failedStepWith(
        { kind: 'process-exit', message: '', fields: { process: 'broker-a-0', exit: 'SIGKILL' } },
        'ProcessExit',
      ),
    ).verdict,
    'inconclusive',
  );
});

test('a retry does not excuse lost timer messages, and a loss in either run counts', () => {
  const timers = scenarioWith('x', failedStepWith([{ check: 'timer-delivered', count: 3 }]));
  const retried = joined(timers, scenarioWith('x'));
  assert.equal(exitCode(retried), 1);
  assert.deepEqual(lossOf(retried), { answer: 'yes', parts: [{ kind: 'timer', count: 3, step: 1 }] });
  const damaged = scenarioWith('x', failedStepWith([{ check: 'contents' }]));
  assert.equal(lossOf(joined(damaged, timers)).answer, 'yes');
});

test('a loss in an ending fails the scenario, and not the statement that its steps test', () => {
  const steps = [
    { ...failedStepWith([]), status: 'PASSED' as const },
    { ...failedStepWith([lossOfSends([0, 1])]), kind: 'Hook' },
  ];
  const observations = [{ what: auditNotes.ending, value: 'killed', text: '', atMs: 0 }];
  const result = { ...scenarioWith('x', ...steps), observations };
  assert.deepEqual([result.verdict, verdictOfSteps(result)], ['fail', 'pass']);
  assert.deepEqual(lossOf(result).parts, [{ kind: 'message', count: 1, ending: 'killed' }]);
});

test('an old result that passed although its audit lost messages is a known issue, and worse than a pass', () => {
  const value = 'timer-messages-dropped-after-three-tries';
  const old = { ...scenarioWith('x'), observations: [{ what: auditNotes.knownLoss, value, text: '', atMs: 0 }] };
  assert.match(
    runSummary({ scenarios: [assessed(old, [])] }),
    /^The scenario fails with a known issue\. 1 scenario lost/,
  );
  assert.equal(compareRuns(fixtureReport([scenarioWith('x')]), fixtureReport([old])).worse, true);
});
