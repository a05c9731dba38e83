// The known issues of 5.5.1 must explain the losses that they cause, and no others. The logs are those of recorded
// runs.
import path from 'node:path';
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { migrateResult } from '../../report/migration/results.ts';
import type { MessageOrigin, ViolatedInvariant } from '../../../base/failure.ts';
import { matchingLineTimes } from '../../../lab/judge/credit/log-times.ts';
import { isLoss } from '../../../lab/judge/checks.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { violationFailure } from '../../../lab/run/violations.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { compareRuns } from '../../published/run-differences.ts';
import { verdictOfSteps } from '../../report/decide.ts';
import { failedStepWith } from '../../report/fixture/failed.ts';
import { fixtureReport } from '../../report/fixture/run.ts';
import { applicableIssues, applyKnownIssues } from '../../report/known-issues.ts';
import { lossOf } from '../../report/loss.ts';
import { overloadedObservationName, type ScenarioResult } from '../../report/types.ts';
import { verdictReasonText, runSummary } from '../../report/verdict.ts';
import { mergeWithRerun } from './confirm.ts';
import { conformanceExitCode } from './exit-code.fixture.ts';
import { readRecording, restore } from '../fixture/recording.ts';
import { scenarioWith } from '../scenario.fixture.ts';
import { readProcessEvidence } from '../../../lab/audit/process-files.ts';
import { readHistory } from '../../../lab/run/history-file.ts';
import { Judge } from '../../../lab/judge/judge.ts';
import { withMessageVerdict } from '../../report/message-verdict.ts';
import { auditNotes } from '../../../lab/run/notes.ts';
import { symptomsIn } from '../../../model/known-issues/symptom.ts';

const issues = applicableIssues(knownIssues(), [{ role: 'broker', version: '5.5.1', original: false }]);
const folder = await temporaryFolder();
after(() => folder[Symbol.asyncDispose]());

type Send = readonly [sentMs: number, answeredMs: number];

/** The servers of an issue's recorded run, against whose logs other losses can be assessed. */
function recorded(issue: string, broker = 'broker-a-0') {
  const recording = readRecording(issue);
  const { startedMs } = recording.result;
  const place = restore(recording, path.join(folder.path, issue));
  const processes = readProcessEvidence(place);
  /** The time of the last line that matches. */
  const timeOf = (line: string) =>
    matchingLineTimes(line, recording.files[`${broker}.log`]!, startedMs).at(-1)!.earliestMs;
  const loss = (zeroMs: number, relative: readonly Send[], more: Partial<MessageOrigin> = {}): ViolatedInvariant => {
    const sends = relative.map(([sentMs, answeredMs]) => [zeroMs + sentMs, zeroMs + answeredMs] as const);
    const origin = {
      broker,
      fromMs: sends[0]![1],
      untilMs: sends.at(-1)![1],
      sends,
      traits: ['tail', 'successor-in-sync'] as const,
      ...more,
    };
    return { check: 'no-acknowledged-loss', count: sends.length, origins: [origin] };
  };
  const assessed = (result: ScenarioResult, edit = (log: string) => log) =>
    applyKnownIssues([result], issues, () =>
      processes.map((process) => Object.assign({}, process, { logs: () => process.logs().map(edit) })),
    )[0]!;
  const around = (line: string, ...sends: readonly Send[]) => assessed(failing(loss(timeOf(line), sends)));
  return { recording, place, timeOf, loss, assessed, around };
}

const failing = (violation: ViolatedInvariant) => scenarioWith('five-failovers', failedStepWith([violation]));
const lone = recorded('lone-master-acknowledges');
const replaced = recorded('replaced-master-skips-its-slaves');
const alone = String.raw`changed into \[1\]`;
const loneLoss = lone.loss(lone.timeOf(alone), [[0, 1]]);
const causesOf = ({ verdict, knownIssues: ids }: ScenarioResult) => (verdict === 'deviates' ? ids : verdict);
const exitCode = (result: ScenarioResult) => conformanceExitCode({ scenarios: [result] });

test('a lone master explains only what it acknowledged between dropping its slave and being replaced', () => {
  assert.deepEqual(causesOf(lone.around(alone, [-500, 1], [8000, 8001])), ['lone-master-acknowledges']);
  assert.equal(causesOf(lone.around(alone, [-4000, -3999], [0, 1])), 'fail');
  assert.equal(causesOf(lone.around('has caught up', [50, 51])), 'fail');
  const edited = (text: string, origin?: Partial<MessageOrigin>) =>
    causesOf(
      lone.assessed(failing(lone.loss(lone.timeOf(alone), [[900, 901]], origin)), (log) =>
        log.replace('changed into [1].', text),
      ),
    );
  assert.equal(edited(''), 'fail');
  assert.equal(edited('changed into [1]. SyncStateSet changed from [1, 2] to [1]'), 'fail');
  // A master that still waits for a slave loses messages only if another one is elected.
  assert.deepEqual(
    [undefined, 2, 3].map((successorId) => edited('changed into [1, 2].', { successorId })),
    ['fail', 'fail', ['lone-master-acknowledges']],
  );
});

test('a lone master explains a lost timer message only if it was replaced before the controllers agreed', () => {
  const causeAfter = (...lines: string[]) => {
    const later = lines.map((line, i) => `07:07:3${i}.000 INFO RocketmqBroker ${line}\n`).join('');
    const edit = (log: string) => log.replace('changed into [1].\n', `$&${later}`);
    return causesOf(lone.assessed(failing({ ...loneLoss, check: 'timer-delivered' }), edit));
  };
  assert.deepEqual(causeAfter('Begin to change to slave'), ['lone-master-acknowledges']);
  assert.equal(causeAfter('SyncStateSet changed from [1, 2] to [1]', 'Begin to change to slave'), 'fail');
  assert.equal(causeAfter(), 'fail');
});

test('a lone master explains early deliveries only if it was replaced before the controllers agreed', () => {
  const { place, assessed, timeOf } = recorded('variant-paused-master-delivers');
  const { violations } = new Judge().next(readHistory(place).readings[0]!);
  const [early, conflict] = violationFailure(violations).violations!;
  const both = scenarioWith('x', failedStepWith([early!, conflict!]));
  const causeWith = (text: string) => causesOf(assessed(both, (log) => log.replace('changed into [1].', text)));
  assert.deepEqual(causeWith('$&'), ['lone-master-acknowledges']);
  assert.equal(causeWith(''), 'fail');
  assert.equal(causeWith('$& SyncStateSet changed from [1, 2] to [1]'), 'fail');
  const [firstMs, lastMs] = early!.deliveredMs!;
  for (const other of [
    failedStepWith([{ ...early!, deliveredMs: [timeOf(alone) - 1, lastMs] }]),
    failedStepWith([{ ...conflict!, deliveredMs: [firstMs, lastMs + 120_000] }]),
    failedStepWith({ kind: 'timeout', id: 'acknowledged-delivered', message: '' }),
  ])
    assert.equal(causesOf(assessed(scenarioWith('x', ...both.steps, other))), 'fail');
});

test('a master that keeps acknowledging after it was replaced is not a known issue', () => {
  const result = replaced.around('Begin to change to slave', [-20, 1], [500, 501], [900, 901]);
  assert.equal(exitCode(result), 1);
  assert.match(
    verdictReasonText(result),
    /Known issues \(replaced-master-skips-its-slaves\) do not explain 2 of the lost messages\.$/,
  );
});

test('a change of role explains only the sends that were in flight', () => {
  const causeOf = (send: Send) => causesOf(replaced.around('Begin to change to slave', send));
  assert.deepEqual(causeOf([-5, 20]), ['replaced-master-skips-its-slaves']);
  assert.equal(causeOf([-30, -20]), 'fail');
  assert.equal(causeOf([4000, 4001]), 'fail');
});

test("an issue's own scenario needs its mechanism too", () => {
  const { recording, assessed, place } = recorded('truncated-messages-come-back');
  const result = withMessageVerdict(recording.result, readHistory(place));
  assert.ok(assessed(result).knownIssues?.includes('truncated-messages-come-back'));
  assert.equal(causesOf(assessed(result, () => '')), 'fail');
  assert.equal(causesOf(assessed(result, (log) => log.replaceAll(/new Epoch:\d+/g, 'new Epoch:1'))), 'fail');
});

test('undelivered messages are a known issue only as the consequence of a loss that it explains', () => {
  const timeout = failedStepWith({ kind: 'timeout', id: 'acknowledged-delivered', message: '' });
  const audit = { ...failedStepWith([loneLoss]), kind: 'Hook' };
  assert.equal(causesOf(lone.assessed(scenarioWith('x', timeout))), 'fail');
  assert.deepEqual(causesOf(lone.assessed(scenarioWith('x', timeout, audit))), ['lone-master-acknowledges']);
});

test('the timer explains only the messages that it logs as dropped', () => {
  const { recording, assessed } = recorded('timer-messages-dropped-after-three-tries');
  const dropped = recording.result.failureDetails!.violations![0]!.keys![0]!;
  const causeOf = (...keys: string[]) =>
    causesOf(assessed(failing({ check: 'waiting', id: 'undelivered', count: keys.length, keys })));
  assert.deepEqual(causeOf(dropped), ['timer-messages-dropped-after-three-tries']);
  assert.equal(causeOf(dropped.slice(1)), 'fail');
  assert.equal(causeOf(dropped, 'delayed'), 'fail');
});

test('every symptom that is a loss has a mechanism, and the final audit lets no loss pass', () => {
  for (const issue of knownIssues()) {
    const { id } = issue;
    const hasLoss = (signature: { readonly check?: readonly string[]; readonly id?: readonly string[] }) =>
      signature.check?.some((check) => isLoss({ check, id: signature.id?.[0] }));
    for (const { failure, loses } of symptomsIn(issue, 'scenario'))
      assert.equal(loses !== undefined, failure.some(hasLoss), id);
    assert.ok(!symptomsIn(issue, 'audit').some(({ failure }) => failure.some(hasLoss)), id);
  }
});

test('overload excuses a liveness violation beside a known loss, and nothing else', () => {
  const causeOf = (check: string, isOverloaded: boolean) => {
    const step = failedStepWith([{ check }, loneLoss], 'ConditionFailure', isOverloaded);
    const observations = isOverloaded ? [{ what: overloadedObservationName, value: 9, text: '', atMs: 0 }] : [];
    return causesOf(lone.assessed({ ...scenarioWith('x', step), observations }));
  };
  assert.deepEqual(causeOf('routes', true), ['lone-master-acknowledges']);
  assert.equal(causeOf('routes', false), 'fail');
  assert.equal(causeOf('contents', true), 'fail');
});

test('neither load nor a retry excuses the exit of a server, unless the system killed it', () => {
  const codeAfter = (exit: string, isOverloaded: boolean) => {
    const details = { kind: 'process-exit', message: '', fields: { process: 'broker-a-0', exit } } as const;
    const first = scenarioWith('x', failedStepWith(details, 'ProcessExit', isOverloaded));
    return exitCode(mergeWithRerun(first, scenarioWith('x')));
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
  const retried = mergeWithRerun(timers, scenarioWith('x'));
  assert.equal(exitCode(retried), 1);
  assert.deepEqual(lossOf(retried), { answer: 'yes', parts: [{ kind: 'timer', count: 3, step: 1 }] });
  const damaged = scenarioWith('x', failedStepWith([{ check: 'contents' }]));
  assert.equal(lossOf(mergeWithRerun(damaged, timers)).answer, 'yes');
});

test('a loss in an ending fails the scenario, and not the statement that its steps test', () => {
  const steps = [
    { ...failedStepWith([]), status: 'PASSED' as const },
    { ...failedStepWith([loneLoss]), kind: 'Hook' },
  ];
  const observations = [{ what: auditNotes.ending, value: 'killed', text: '', atMs: 0 }];
  const result = { ...scenarioWith('x', ...steps), observations };
  assert.deepEqual([result.verdict, verdictOfSteps(result)], ['fail', 'pass']);
  assert.deepEqual(lossOf(result).parts, [{ kind: 'message', count: 1, ending: 'killed' }]);
});

test('an old result that passed although its audit lost messages is a known issue, and worse than a pass', () => {
  const value = 'timer-messages-dropped-after-three-tries';
  const old = migrateResult({ ...scenarioWith('x'), observations: [{ what: 'known loss', value, text: '', atMs: 0 }] });
  assert.match(
    runSummary({ scenarios: [lone.assessed(old)] }),
    /^The scenario fails with a known issue\. 1 scenario lost/,
  );
  assert.equal(compareRuns(fixtureReport([scenarioWith('x')]), fixtureReport([old])).worse, true);
});

test('an issue explains no message that a release without it stored', () => {
  const storedBy = (release: string) =>
    causesOf(lone.assessed(failing(lone.loss(lone.timeOf(alone), [[0, 1]], { release }))));
  assert.deepEqual(['5.5.1', '5.3.3'].map(storedBy), [['lone-master-acknowledges'], 'fail']);
});
