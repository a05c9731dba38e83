import { setTimeout as delay } from 'node:timers/promises';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import { changedTopicName } from './changes/changed-entries.ts';
import { type SafetyProbeResult, createProbeResult } from '../judge/probes.ts';
import { readerGroups } from './reader-groups.ts';

/** No other check sends to this queue. */
const queueId = 1;
/**
 * How long the broker may hold the long poll. The broker rechecks held pulls every 5 s. Before that, only the arrival
 * of a message can wake a held pull.
 */
const waitMs = 10_000;
/**
 * A held pull counts as late if other pulls have read the new message this many times and it has still not returned.
 * Reads are counted instead of time, to allow for a busy broker.
 */
const readsUntilLate = 10;
const readIntervalMs = 100;
/**
 * How many wakeups must be late for the check to fail. A pull that arrives at the same moment as the message
 * can miss its wakeup, so a single miss does not count.
 */
const tries = 3;
/** How many wakeups in a row must be on time. The broker's periodic recheck can answer a single pull by chance. */
const promptWakeups = 2;

/** Checks that the master wakes a long-polling consumer as soon as a new message is readable. */
export async function checkLongPollWakeup(
  operator: Operator,
  group: string,
  address: string,
): Promise<SafetyProbeResult> {
  const stats = await operator.topicStats(address, changedTopicName).catch(() => []);
  const queue = stats.find((stat) => stat.queue.queueId === queueId);
  if (queue === undefined) return createProbeResult('long-poll', false);
  const late: object[] = [];
  let prompt = 0;
  for (let queueOffset = queue.maxOffset; late.length < tries; queueOffset++) {
    const place = {
      consumerGroup: readerGroups.longPoll,
      topic: changedTopicName,
      queueId,
      queueOffset,
      maxMsgNums: 1,
    };
    const read = (suspendTimeoutMillis: number) => operator.pull(address, { ...place, suspendTimeoutMillis });
    const seen = { isAnswered: false };
    const waiting = read(waitMs).finally(() => (seen.isAnswered = true));
    waiting.catch(() => undefined);
    // This pull is handled after the long poll, so the long poll is being held by the time it returns.
    await read(0);
    const target = { topic: changedTopicName, brokerName: group, queueId };
    const sent = await operator
      .send(address, 'PG_waking', target, { body: Buffer.from('wakes who waits') })
      .catch(() => null);
    // Some scenarios end with a group that refuses writes, or that waits for a hung slave.
    if (sent?.outcome.kind !== 'SEND_OK') return createProbeResult('long-poll', false);
    const pause = () => Promise.race([waiting.catch(() => undefined), delay(readIntervalMs)]);
    for (let readable = 0; readable < readsUntilLate && !seen.isAnswered; await pause())
      if ((await read(0)).messages.length > 0) readable++;
    prompt = seen.isAnswered ? prompt + 1 : 0;
    if (prompt === promptWakeups) return createProbeResult('long-poll', true);
    if (!seen.isAnswered) late.push({ address, queueId, queueOffset });
    await waiting.catch(() => undefined);
  }
  return createProbeResult('long-poll', true, late);
}
