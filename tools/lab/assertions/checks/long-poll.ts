import { setTimeout as delay } from 'node:timers/promises';
import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { changedTopicName } from './changed-topic.ts';
import { defineCheck } from './check.ts';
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

export const longPoll = defineCheck({
  id: 'long-poll',
  reportedAs: { check: 'held-pull' },
  class: 'safety',
  expects: 'a new message wakes a waiting consumer',
  symptom: 'messages did not reach a long-polling consumer, although other consumers could read them',
  observe: ({ operator, group }, { address }) => wakeConsumers(operator, group, address),
  violations(wakeups) {
    const late = wakeups.filter(({ isPrompt }) => !isPrompt);
    return late.length < tries ? [] : late;
  },
});

export async function wakeConsumers(operator: Operator, group: string, address: string) {
  const stats = await operator.topicStats(address, changedTopicName).catch(() => []);
  const queue = stats.find((stat) => stat.queue.queueId === queueId);
  if (queue === undefined) return { skipped: "the master lacks the audit's topic" };
  const wakeups: { queueOffset: number; isPrompt: boolean }[] = [];
  const isDecided = () =>
    wakeups.filter(({ isPrompt }) => !isPrompt).length === tries ||
    wakeups.slice(-promptWakeups).filter(({ isPrompt }) => isPrompt).length === promptWakeups;
  for (let queueOffset = queue.maxOffset; !isDecided(); queueOffset++) {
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
    if (sent?.outcome.kind !== 'SEND_OK') return { skipped: 'the master does not accept messages' };
    const pause = () => Promise.race([waiting.catch(() => undefined), delay(readIntervalMs)]);
    for (let readable = 0; readable < readsUntilLate && !seen.isAnswered; await pause())
      if ((await read(0)).messages.length > 0) readable++;
    wakeups.push({ queueOffset, isPrompt: seen.isAnswered });
    await waiting.catch(() => undefined);
  }
  return wakeups;
}
