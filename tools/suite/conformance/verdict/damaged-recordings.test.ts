// Removes evidence from real runs that passed. No such run may pass again.
import path from 'node:path';
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { type CheckName, isSafetyViolation } from '../../../lab/judge/checks.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { lossOf } from '../../report/loss.ts';
import { withMessageVerdict } from '../../report/message-verdict.ts';
import { scenarioIdentity } from '../../report/scenarios/scenario-names.ts';
import { mergeWithRerun } from './confirm.ts';
import { conformanceExitCode } from './exit-code.fixture.ts';
import { readRecording, recordingFiles, restore } from '../fixture/recording.ts';
import { readHistory } from '../../../lab/run/history-file.ts';
import { type HistoryReading, Judge } from '../../../lab/judge/judge.ts';
import { isOfLedger, type LedgerReading, withoutMessages } from '../fixture/damage.ts';
import type { MessagesReading } from '../../../lab/judge/history/messages-reading.ts';
import { deliveryKindOf, isReceipt } from '../../../lab/judge/history/rows.ts';
import { deliveryProgressByKey } from '../../../lab/judge/messages/held-messages.ts';

const folder = await temporaryFolder();
after(() => folder[Symbol.asyncDispose]());
const runs = [...recordingFiles().keys()]
  .filter((name) => name.startsWith('healthy-') || name === 'program-none' || name === 'program-warehouse')
  .map((name) => {
    const recording = readRecording(name);
    return {
      name,
      result: recording.result,
      record: readHistory(restore(recording, path.join(folder.path, name))),
    };
  });
type Run = (typeof runs)[number];

const judged = ({ result, record }: Run, checks: readonly HistoryReading[]) =>
  withMessageVerdict(result, { ...record, readings: checks });
const exitCode = (run: Run, checks: readonly HistoryReading[]) =>
  conformanceExitCode({ scenarios: [judged(run, checks)] });

function kindOf(check: HistoryReading): string {
  if (check.type !== 'messages') return check.type;
  const kind = deliveryKindOf(check.sends[0] ?? { key: '' });
  if (check.followUps !== undefined) return kind;
  return isOfLedger(check) ? 'stored' : `presence of ${kind}`;
}

const except = <Row extends { readonly key: string }>(rows: readonly Row[], key: string) =>
  rows.filter((row) => row.key !== key);

const withoutMessage = (check: HistoryReading, key: string) => withoutMessages(check, new Set([key]));
const judgeCheck = (check: HistoryReading) => new Judge().next(check);

function foundKeys(check: HistoryReading): string[] {
  return [...judgeCheck(check).fates].flatMap(([key, fate]) => (fate.class === 'found' ? [key] : []));
}

const checks = runs.flatMap((run) => run.record.readings.map((check, index) => ({ run, check, index })));
const inEveryKind = (kind: string) =>
  checks.find(({ run, check }) => run.name === 'healthy-every-kind' && kindOf(check) === kind)!;
const stored = inEveryKind('stored') as { run: Run; check: LedgerReading; index: number };
const pop = inEveryKind('pop') as { run: Run; check: MessagesReading; index: number };

for (const kind of [
  'stored',
  'timer',
  'transaction',
  'pop',
  'retry',
  'presence of message',
  'presence of scheduled',
  'program-traffic',
])
  test(`a missing message never passes, unless an observed event allows it: ${kind}`, async () => {
    const cases = checks
      .filter(({ check }) => kindOf(check) === kind)
      .flatMap(({ run, check }) => foundKeys(check).map((key) => ({ run, key })));
    const property = fc.property(fc.nat(cases.length - 1), (n) => {
      const { run, key } = cases[n]!;
      const damaged = judged(
        run,
        run.record.readings.map((check) => withoutMessage(check, key)),
      );
      if (conformanceExitCode({ scenarios: [damaged] }) !== 0) return;
      // Of these runs, only one has a failover with settings that allow a loss.
      assert.equal(run.name, 'healthy-surviving-copy', key);
      assert.equal(damaged.messages!.allowed, judged(run, run.record.readings).messages!.allowed + 1);
    });
    await fc.assert(property, { numRuns: 12 });
  });

test('a stored message that no consumer got never passes', async () => {
  const { run, check, index } = stored;
  const keys = check.sends
    .filter(isReceipt)
    .filter(({ outcome, answeredMs }) => outcome === 'SEND_OK' && answeredMs < check.deliveredUntilMs!)
    .map(({ key }) => key);
  const property = fc.property(fc.constantFrom(...keys), (key) => {
    const deliveries = except(check.deliveries!, key);
    assert.equal(exitCode(run, run.record.readings.with(index, { ...check, deliveries })), 1);
  });
  await fc.assert(property, { numRuns: 12 });
});

test('a delivered message without an acknowledgement is reported once when it vanishes', () => {
  const { key } = stored.check.deliveries![0]!;
  const lost = withoutMessage(stored.check, key) as LedgerReading;
  const sends = lost.sends.map((send) => (send.key === key ? Object.assign({}, send, { outcome: 'unknown' }) : send));
  const vanished = { ...lost, sends, givesOutSafely: true };
  const judge = new Judge();
  const isReported = () =>
    judge.next({ ...vanished, skipsReported: true }).violations.some(({ check }) => check === 'given-out-stays');
  assert.deepEqual([isReported(), isReported()], [true, false]);
});

test('a run never passes without the answer of a replica, or with that of a replaced master', () => {
  const { run, check, index } = stored;
  const codeWith = (change: Partial<LedgerReading>) =>
    exitCode(run, run.record.readings.with(index, { ...check, ...change }));
  assert.deepEqual(
    [0, 1].map((i) => codeWith({ replicas: check.replicas!.toSpliced(i, 1) })),
    [2, 2],
  );
  assert.equal(codeWith({ standing: 'replaced' }), 2);
  assert.equal(codeWith({ stored: [] }), 1);
  assert.equal(codeWith({}), 0);
});

test('a run never passes without the checks of one kind of message, or if its counts do not add up', () => {
  for (const run of runs) {
    const { acknowledged, readings: all } = run.record;
    for (const kind of new Set(all.map(kindOf)))
      assert.equal(
        exitCode(
          run,
          all.filter((check) => kindOf(check) !== kind),
        ),
        2,
        `${run.name}: ${kind}`,
      );
    const fewer = withMessageVerdict(run.result, { acknowledged: new Set([...acknowledged].slice(1)), readings: all });
    assert.deepEqual([fewer.verdict, fewer.failureDetails?.id], ['inconclusive', 'message-account']);
    assert.equal(
      withMessageVerdict(judged(run, all), { acknowledged: new Set(), readings: [] }).verdict,
      'inconclusive',
    );
  }
});

test('a loss is not allowed if the failover was not observed', () => {
  const run = runs.find(({ name }) => name === 'healthy-surviving-copy')!;
  const unobserved = run.record.readings.map((check) => {
    const history = (check as LedgerReading).group.history.filter(
      (event) => !('masterEpoch' in event) || event.masterEpoch === 1,
    );
    return Object.assign({}, check, { group: { ...(check as LedgerReading).group, history } });
  });
  assert.equal(judged(run, unobserved).messages!.lost, judged(run, run.record.readings).messages!.allowed);
  assert.equal(exitCode(run, unobserved), 1);
});

test('a POP message that is not redelivered long after later ones is lost, even on an overloaded machine', () => {
  const { run, check, index } = pop;
  const all = check.followUps!;
  const [key] = [...deliveryProgressByKey(check)]
    .filter(([, { wasHeld }]) => wasHeld)
    .sort(([, a], [, b]) => a.dueMs - b.dueMs)[0]!;
  const given = all.find((followUp) => followUp.key === key && followUp.what === 'given')!;
  const followUps = all.filter((followUp) => followUp.key !== key || followUp === given);
  const readAt = (readMs: number): MessagesReading => ({ ...check, followUps, wait: 'overloaded', stored: [], readMs });
  assert.equal(judgeCheck(readAt(given.untilMs!)).fates.get(key)!.class, 'unchecked');
  const late = readAt(check.atMs + 30_000);
  assert.ok(judgeCheck(late).violations.some(isSafetyViolation));
  const retried = mergeWithRerun(judged(run, run.record.readings.with(index, late)), run.result);
  assert.deepEqual([retried.verdict, lossOf(retried).answer, retried.messages!.lost], ['fail', 'yes', 1]);
});

test('a run never passes without the result of a selected scenario', async () => {
  const results = runs.map((run) => judged(run, run.record.readings));
  const selected = results.map(scenarioIdentity);
  assert.equal(conformanceExitCode({ scenarios: results, selected, failOn: ['loss'] }), 0);
  const some = fc.subarray(results, { maxLength: results.length - 1 });
  await fc.assert(fc.property(some, (scenarios) => conformanceExitCode({ scenarios, selected }) === 2));
});

test('a result lists the checks that had evidence, and is inconclusive without a required one', () => {
  const { run } = stored;
  const requiring = (check: CheckName) =>
    judged(run, [{ type: 'required', atMs: 0, checks: [check] }, ...run.record.readings]);
  const proved = requiring('retry-delivered');
  const unproved = requiring('replica-log');
  assert.deepEqual([proved.verdict, proved.checks!.includes('retry-delivered')], ['pass', true]);
  assert.deepEqual(
    [unproved.verdict, unproved.failure],
    ['inconclusive', 'Required checks had no evidence: replica-log.'],
  );
});
