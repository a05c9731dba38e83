// Judges the `--program` runs in `golden/verdicts` again.
import { rmSync } from 'node:fs';
import path from 'node:path';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { readProgramResult } from '../../lab/run/program-result.ts';
import type { ProgramEvidence } from '../../lab/judge/program/evidence.ts';
import { consumingInterruptions } from '../../lab/judge/program/interruptions.ts';
import type { TappedDelivery } from '../../lab/judge/program/traffic.ts';
import { judgeOutages } from '../../lab/judge/program/outages.ts';
import { judgeProgram } from '../../lab/judge/program/program-verdict.ts';
import { conformanceExitCode } from '../conformance/verdict/exit-code.fixture.ts';
import { readRecording, replay, restore } from '../conformance/fixture/recording.ts';
import { programRowOf, programTableView } from './program-table.ts';
import { reportedViolation } from '../report/message-verdict.ts';
import { readHistory, HistoryWriter, historyFileName } from '../../lab/run/history-file.ts';

async function replayed(name: string, change = (evidence: ProgramEvidence) => evidence) {
  await using folder = await temporaryFolder();
  const recording = readRecording(`program-${name}`);
  const place = restore(recording, folder.path);
  const evidence = change(readHistory(place).readings[0] as ProgramEvidence);
  rmSync(path.join(place, historyFileName));
  new HistoryWriter(place).append(evidence);
  const { messages, violations } = judgeProgram(evidence);
  const result = replay(recording, folder.path);
  const broken = [...result.broken, ...violations.map(reportedViolation)];
  const row = programRowOf(result.name, { ...result, broken }, { ...readProgramResult(place)!, messages });
  return {
    row,
    account: result.messages!,
    verdict: [conformanceExitCode({ scenarios: [result], failOn: ['loss'] }), ...new Set(row.findings)],
  };
}

/** The exit code, followed by the findings of the table's row. */
async function verdictOf(...args: Parameters<typeof replayed>): Promise<unknown[]> {
  return (await replayed(...args)).verdict;
}

const verdicts = {
  none: [0],
  'swallows-errors': [1, 'the program reports failed sends as acknowledged'],
  'sends-twice': [1, 'the program sends messages twice'],
  // The machine was overloaded during this run, which excuses its pauses, but no skipped message.
  'consumer-drops': [1, 'the program skips stored messages', 'some results are unknown'],
  'stale-route': [1, 'the server loses acknowledged messages'],
  // These services printed no JSON lines.
  'spring-disconnected': [1, 'the server loses acknowledged messages', 'the server makes the consumer skip messages'],
  'invoices-swallows': [0],
  'spring-retries': [0],
  'spring-transactions': [0],
  warehouse: [0, 'messages end in a dead-letter topic', 'some results are unknown'],
};

for (const [name, expected] of Object.entries(verdicts))
  test(`the recorded service "${name}" gets its verdict`, async () => {
    assert.deepEqual(await verdictOf(name), expected);
  });

test('a measurement on an overloaded machine is not called harmless', async () => {
  assert.deepEqual((await verdictOf('overloaded')).slice(1), ['some results are unknown']);
});

test('a message is skipped by the program if it was delivered, and by the server if its offset had another one', async () => {
  const skipping = (isDelivered: boolean) => (evidence: ProgramEvidence) => {
    const { events, traffic } = evidence;
    events.processed.delete('order-55');
    const other = (place: TappedDelivery) =>
      !isDelivered && place.key === 'order-55' ? { ...place, key: 'truncated' } : place;
    return { ...evidence, traffic: { ...traffic, deliveries: traffic.deliveries.map(other) } };
  };
  assert.deepEqual(await verdictOf('none', skipping(true)), [1, 'the program skips stored messages']);
  assert.deepEqual(await verdictOf('none', skipping(false)), [1, 'the server makes the consumer skip messages']);
});

test('duplicates fail a program only above its limit', async () => {
  const limitedTo = (duplicates: number) => (evidence: ProgramEvidence) => {
    evidence.events.processed.get('order-55')!.push(evidence.period.endMs);
    return { ...evidence, limits: { duplicates } };
  };
  assert.deepEqual(await verdictOf('none', limitedTo(1000)), [0]);
  assert.deepEqual(await verdictOf('none', limitedTo(0)), [
    1,
    'more messages are processed twice than the limit allows',
  ]);
});

test('delayed messages, retries and commits that the master lacks are the fault of the server', async () => {
  const without = (place: string) => (evidence: ProgramEvidence) => ({
    ...evidence,
    log: evidence.log.filter(({ topic, heldFor = topic }) => heldFor !== place),
  });
  const unreleased = (evidence: ProgramEvidence) => ({
    ...evidence,
    log: evidence.log.filter(({ heldFor }) => heldFor),
  });
  assert.deepEqual(await verdictOf('spring-retries', without('shop-reminders')), [
    1,
    'the server loses acknowledged messages',
  ]);
  assert.deepEqual(await verdictOf('spring-retries', without('%RETRY%express-billing')), [
    1,
    'the server loses retries',
  ]);
  assert.deepEqual(await verdictOf('spring-transactions', unreleased), [
    1,
    'the server holds back due or committed messages',
  ]);
});

test('a retry that the consumer has passed does not count as waiting', async () => {
  const skipping = ({ traffic, ...rest }: ProgramEvidence) => ({
    ...rest,
    traffic: { ...traffic, deliveries: traffic.deliveries.filter(({ reconsumeTimes }) => reconsumeTimes === 0) },
  });
  assert.deepEqual(await verdictOf('spring-retries', skipping), [1, 'the server makes the consumer skip messages']);
});

test('the worst queue is the last one to resume', async () => {
  await using folder = await temporaryFolder();
  const { traffic, period } = readHistory(restore(readRecording('program-spring-transactions'), folder.path))
    .readings[0] as ProgramEvidence;
  const watch = { ...period, noticedMs: period.faultMs, endMs: period.readMs, master: 'broker-a-1' };
  // The service's log shows that its queues resumed after 34, 46 and 57 s.
  assert.equal(Math.floor(consumingInterruptions(traffic, [], watch).worstQueue!.stoppedMs / 1000), 57);
});

test('--max-outage limits the stop over all queues, and --max-queue-outage that of the worst', async () => {
  await using folder = await temporaryFolder();
  const place = restore(readRecording('program-spring-retries'), folder.path);
  const { traffic, period } = readHistory(place).readings[0] as ProgramEvidence;
  const recorded = readProgramResult(place)!;
  const { faultMs } = period;
  const watch = {
    faultMs,
    noticedMs: faultMs,
    endMs: faultMs + recorded.watchedMs,
    master: traffic.sends.at(-1)!.broker,
  };
  const result = { ...recorded, ...consumingInterruptions(traffic, [], watch) };
  assert.deepEqual([result.consuming!.stoppedMs, result.worstQueue!.stoppedMs], [17_429, 45_395]);
  assert.equal(judgeOutages(result, { outageMs: 40_000 }, false).violations.length, 0);
  assert.equal(judgeOutages(result, { queueOutageMs: 40_000 }, false).violations.length, 1);
});

type Change = (evidence: ProgramEvidence) => ProgramEvidence;
const anHourLater =
  (change: Change): Change =>
  (evidence) => ({
    ...change(evidence),
    period: { ...evidence.period, readMs: evidence.period.readMs + 3_600_000 },
  });
const withoutTopic =
  (prefix: string): Change =>
  ({ log, traffic, ...rest }) => {
    const isKept = ({ topic }: { readonly topic: string }) => !topic.startsWith(prefix);
    return { ...rest, log: log.filter(isKept), traffic: { ...traffic, deliveries: traffic.deliveries.filter(isKept) } };
  };
const committedAt =
  (offset: number | null): Change =>
  (evidence) => {
    for (const queue of evidence.traffic.progress.values()) queue.committed = offset;
    return evidence;
  };
const rejectingEveryThird: Change = (evidence) => {
  evidence.traffic.deliveries.forEach((delivery, i) => (delivery.isAcknowledged = i % 3 !== 0));
  return { ...evidence, traffic: { ...evidence.traffic, progress: new Map() } };
};

for (const [finding, name, change, lost] of [
  // Within that hour, the 249 reminders of this service become overdue too.
  ['the server holds back retries', 'spring-retries', anHourLater(withoutTopic('%RETRY%')), 10 + 249],
  ['unacknowledged POP messages never return', 'spring-transactions', anHourLater(rejectingEveryThird), 168],
  ['a consumer stops committing', 'spring-transactions', anHourLater(committedAt(5)), 0],
  ['the server holds back due or committed messages', 'warehouse', withoutTopic('delayed'), 130],
  ['the program skips stored messages', 'consumer-drops', committedAt(null), 0],
] as const)
  test(`a damaged recording fails: ${finding}`, async () => {
    const { verdict, account } = await replayed(name, change);
    assert.deepEqual([verdict[0], verdict.includes(finding), account.lost], [1, true, lost]);
  });

test('messages that wait before their deadline make the result unknown', async () => {
  for (const change of [committedAt(5), rejectingEveryThird])
    assert.deepEqual(await verdictOf('spring-transactions', change), [2, 'some results are unknown']);
});

test('the headline counts the failed sends that were never sent again', async () => {
  // The service logged six failed sends.
  const { row } = await replayed('invoices-swallows');
  const { summary } = programTableView({ program: '', server: '', rows: [row], notes: [] });
  assert.match(summary[0]!, /; at least 6 failed sends were never sent again\.$/);
});

test('settings that allow a loss in a failover do not excuse the retries that the new master loses', async () => {
  const { verdict, account } = await replayed('spring-retries', (evidence) => {
    const { traffic, log, group, period } = evidence;
    const periods = [
      { event: 'failover', broker: 'broker-a-0', afterMs: period.faultMs - 2_000, untilMs: period.faultMs },
    ] as const;
    return {
      ...evidence,
      waitsForAll: false,
      group: { ...group, tolerance: { of: 'periods', periods } },
      traffic: { ...traffic, deliveries: traffic.deliveries.filter(({ reconsumeTimes }) => reconsumeTimes === 0) },
      log: log.filter(({ reconsumeTimes }) => reconsumeTimes === 0),
    };
  });
  assert.deepEqual([verdict[0], account.lost > 0], [1, true]);
});

test('the row names a fault of the server that no column shows', async () => {
  const { row } = await replayed('none', (evidence) => ({
    ...evidence,
    log: [...evidence.log, { ...evidence.log[0]!, key: '' }],
  }));
  assert.deepEqual([row.verdict, row.findings], ['fail', ['a consumer gets messages that were never sent']]);
});

test('a row whose scenario failed for any other reason gives that reason', async () => {
  await using folder = await temporaryFolder();
  const recording = readRecording('program-none');
  const result = readProgramResult(restore(recording, folder.path));
  const passed = replay(recording, folder.path);
  const row = programRowOf(
    passed.name,
    { ...passed, verdict: 'fail', failure: 'There was an unexpected failover.' },
    result,
  );
  assert.deepEqual(row.findings, ['a check of the cluster fails']);
  assert.match(row.remedies.join(), /unexpected failover/);
});
