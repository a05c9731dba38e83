import { setTimeout as delay } from 'node:timers/promises';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import { type Violation, violationsOf } from '../check/ledger.ts';
import { changedTopic } from './changed-entries.ts';

/** Nobody else sends there. */
const queueId = 1;
/** A broker looks after all who wait each 5 s: until then only the message itself can wake them. */
const waitMs = 10_000;
/** So often others read the message, and who waits for it still does. A busy broker serves both late. */
const looks = 10;
const lookMs = 100;
/** Who comes just when the message does may miss it once. */
const tries = 3;

/** Times a consumer of this master waited on for a message that others could read, when that is more than chance. */
export async function sleptOn(operator: Operator, group: string, address: string): Promise<Violation[]> {
  const stats = await operator.topicStats(address, changedTopic).catch(() => []);
  const queue = stats.find((one) => one.queue.queueId === queueId);
  if (queue === undefined) return [];
  const late: object[] = [];
  for (let queueOffset = queue.maxOffset; late.length < tries; queueOffset++) {
    const place = { consumerGroup: 'CG_waiting', topic: changedTopic, queueId, queueOffset, maxMsgNums: 1 };
    const read = (suspendTimeoutMillis: number) => operator.pull(address, { ...place, suspendTimeoutMillis });
    const seen = { isAnswered: false };
    const waiting = read(waitMs).finally(() => (seen.isAnswered = true));
    waiting.catch(() => undefined);
    // It is behind the one that waits.
    await read(0);
    const target = { topic: changedTopic, brokerName: group, queueId };
    const sent = await operator
      .send(address, 'PG_waking', target, { body: Buffer.from('wakes who waits') })
      .catch(() => null);
    // Some scenarios end with a group that takes no writes, or waits for a slave that hangs.
    if (sent?.outcome.kind !== 'SEND_OK') return [];
    const pause = () => Promise.race([waiting.catch(() => undefined), delay(lookMs)]);
    for (let readable = 0; readable < looks && !seen.isAnswered; await pause())
      if ((await read(0)).messages.length > 0) readable++;
    if (seen.isAnswered) return [];
    late.push({ address, queueId, queueOffset });
    await waiting.catch(() => undefined);
  }
  return violationsOf(
    'held-pull',
    late,
    'messages did not reach a long-polling consumer, although other consumers could read them',
  );
}
