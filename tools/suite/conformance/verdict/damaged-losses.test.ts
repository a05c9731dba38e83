// Removes more messages from real runs that have a known loss. The known issue must not cover them.
import assert from 'node:assert/strict';
import path from 'node:path';
import { after, test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { testVariants } from '../../../../reference-impl/base/full-run.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { withBaselineComparison, baselineOfRun } from '../../published/compare.ts';
import { conformanceExitCode } from './exit-code.fixture.ts';
import { restore, readRecording } from '../fixture/recording.ts';
import { readProcessEvidence } from '../../../lab/audit/process-files.ts';
import { LossAllowances } from '../../../lab/judge/allowance.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { keysOf, storingBrokerName } from '../../../lab/judge/history/ledger.ts';
import { controllerRecordsOfGroup } from '../../../lab/judge/history/master-terms.ts';
import type { LossAllowance } from '../../../lab/judge/history/reading.ts';
import { judgeHistory, type HistoryReading } from '../../../lab/judge/judge.ts';
import { readHistory } from '../../../lab/run/history-file.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { fixtureReport } from '../../report/fixture/run.ts';
import { applyKnownIssues } from '../../report/known-issues.ts';
import { lossOf } from '../../report/loss.ts';
import { withMessageVerdict } from '../../report/message-verdict.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { verdictReasonText, failureRemarks } from '../../report/verdict.ts';
import { isOfLedger, type LedgerReading, withoutMessages } from '../fixture/damage.ts';
import { hasQueueOffset, isReceipt } from '../../../lab/judge/history/rows.ts';
import { auditChecks } from '../../../lab/assertions/checks/audit-checks.ts';

const folder = await temporaryFolder();
after(() => folder[Symbol.asyncDispose]());

function recorded(name: string) {
  const recording = readRecording(name);
  const place = restore(recording, path.join(folder.path, name));
  const history = readHistory(place);
  const processes = readProcessEvidence(place);
  const issues = knownIssues().map((issue) => Object.assign({ mustShow: false, isPresumed: false }, issue));
  const judged = (change: (reading: HistoryReading) => HistoryReading | HistoryReading[]) => {
    const result = withMessageVerdict(recording.result, { ...history, readings: history.readings.flatMap(change) });
    return applyKnownIssues([result], issues, () => processes)[0]!;
  };
  const before = judged((reading) => reading);
  const baseline = baselineOfRun(fixtureReport([before]));
  const gate = (result: ScenarioResult) =>
    conformanceExitCode({ scenarios: withBaselineComparison([result], baseline), failOn: ['new'] });
  const without = (keys: Iterable<string>) => judged((reading) => withoutMessages(reading, new Set(keys)));
  return { history, before, judged, gate, without };
}

/** The master serves nothing of one queue, although its log has every message. */
const withoutQueue = (reading: HistoryReading): HistoryReading =>
  isOfLedger(reading)
    ? {
        ...reading,
        tolerates: ['slow-queues'],
        stored: reading.stored.filter(({ queueId }) => queueId !== 0),
        logKeys: keysOf(reading.sends),
      }
    : reading;

const altered = (reading: HistoryReading): HistoryReading =>
  isOfLedger(reading)
    ? { ...reading, stored: reading.stored.map((row) => Object.assign({ altered: 'without their tags' }, row)) }
    : reading;

for (const name of testVariants([
  'lone-master-acknowledges',
  'checkpoint-ahead-of-queues',
  'recopied-log-not-queued',
  'replaced-master-skips-its-slaves',
  'restart-skips-first-unconfirmed-message',
  'shorter-log-leads',
  'slave-acknowledges-unflushed-data',
  'truncated-messages-come-back',
  'truncated-queue-entries-come-back',
  'waiting-sends-acknowledged-after-truncation',
  'variant-empty-epoch-loss',
  'timer-messages-dropped-after-three-tries',
  'empty-queue-file-hides-message',
]))
  test(`one more missing message is a new failure, and so is an empty master: ${name}`, async () => {
    const { history, before, judged, gate, without } = recorded(name);
    assert.deepEqual([before.verdict, gate(before)], ['deviates', 0]);
    const { fates } = judgeHistory(history, auditChecks);
    const isFound = (key: string) => fates.get(key)?.class === 'found';
    // The message next to a lost tail cannot be told from that tail.
    const sends = history.readings
      .findLast(isOfLedger)!
      .sends.filter(isReceipt)
      .filter(({ key }) => fates.has(key));
    const lostMs = sends.filter(({ key }) => !isFound(key)).map(({ answeredMs }) => answeredMs);
    const adjacent = keysOf(sends.filter(({ answeredMs }) => Math.abs(answeredMs - lostMs[0]!) < 200));
    const others = [...fates.keys()].filter((key) => isFound(key) && !adjacent.has(key));
    const property = fc.property(fc.nat(others.length - 1), (n) => {
      const damaged = without([others[n]!]);
      assert.deepEqual(
        [damaged.verdict, gate(damaged), damaged.messages!.lost],
        ['fail', 1, before.messages!.lost + 1],
        others[n],
      );
    });
    await fc.assert(property, { numRuns: 3, examples: [[0], [others.length - 1]] });
    const empty = without(fates.keys());
    assert.deepEqual([empty, judged(withoutQueue)].map(gate), [1, 1]);
    // Queue entries that point into other data do damage messages.
    if (name !== 'truncated-queue-entries-come-back') assert.equal(gate(judged(altered)), 1);
    assert.equal(
      lossOf(empty).parts.reduce((sum, { count = 0 }) => sum + count, 0),
      empty.messages!.lost,
    );
  });

test('a lone master explains nothing once the controllers have agreed to the smaller set', () => {
  const { judged, before } = recorded('lone-master-acknowledges');
  const withTimeline = (edit: (events: readonly TimedEvent[]) => TimedEvent[]) =>
    judged((reading) =>
      isOfLedger(reading) ? { ...reading, group: { ...reading.group, history: edit(reading.group.history) } } : reading,
    );
  const agreed = withTimeline((events) => {
    const fault = events.findIndex(({ kind }) => kind === 'fault');
    const last = controllerRecordsOfGroup(events.slice(0, fault), 'broker-a').at(-1)!;
    return events.toSpliced(fault + 1, 0, { ...last, inSync: [last.master!], atMs: events[fault]!.atMs });
  });
  assert.equal(agreed.verdict, 'fail');
  assert.equal(agreed.messages!.lost, before.messages!.lost);
});

test("a master's power loss does not excuse what its elected slave had", () => {
  const { history, without } = recorded('table-power-loss');
  const { group, sends } = history.readings[0] as LedgerReading;
  const [{ afterMs }] = new LossAllowances(group).periods as unknown as [LossAllowance];
  const tail = sends
    .filter(isReceipt)
    .filter(
      ({ key, outcome, answeredMs }) => outcome === 'SEND_OK' && answeredMs > afterMs && group.copies[0]!.keys.has(key),
    );
  const { verdict, messages } = without(keysOf(tail));
  assert.deepEqual([verdict, messages!.lost, messages!.allowed], ['fail', 444, 0]);
});

test('a message is never both allowed and lost', () => {
  const { judged, before } = recorded('healthy-surviving-copy');
  const strict = judged((reading) =>
    isOfLedger(reading) ? { ...reading, group: { ...reading.group, tolerance: { of: 'nothing' } } } : reading,
  );
  const { allowed } = before.messages!;
  assert.deepEqual(
    [strict.messages!.lost, strict.messages!.allowed, lossOf(strict).parts[0]!.count],
    [allowed, 0, allowed],
  );
  assert.match(verdictReasonText(strict), new RegExp(`^${allowed} acknowledged messages are lost`));
});

test('a loss in the final audit hides neither the failed step nor what was left unchecked', () => {
  const { history, without } = recorded('lone-master-acknowledges');
  const [step, unchecked] = failureRemarks(without(history.acknowledged));
  assert.match(step!, /^Before that, the step “.*that producer/);
  assert.match(unchecked!, /^Not checked after this failure: \d+ steps, from “/);
});

test('a known issue does not cover a message that was served after its last fault', () => {
  const { history, judged } = recorded('slave-acknowledges-unflushed-data');
  const [reading] = history.readings as [LedgerReading];
  const ofFirst = keysOf(
    reading.sends.filter(isReceipt).filter((send) => storingBrokerName(send, reading.group.brokers) === 'broker-a-0'),
  );
  const tail = reading.stored
    .filter(hasQueueOffset)
    .filter(({ key }) => ofFirst.has(key))
    .sort((a, b) => a.physicalOffset - b.physicalOffset)
    .slice(-20);
  assert.equal(
    judged((reading) => [reading, { ...withoutMessages(reading, keysOf(tail)), skipsReported: true }]).verdict,
    'fail',
  );
});
