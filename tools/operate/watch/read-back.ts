// Compares the messages that a group acknowledged to the probe with those that its master has at the end.

import { setTimeout as delay } from 'node:timers/promises';
import { errorText } from '../../../reference-impl/base/errors.ts';
import type { PullResult } from '../../../reference-impl/client/pull.ts';
import { type AcknowledgedSend, maxKeptSends, type SendLedger } from './ledger.ts';

export interface ReadBackResult {
  readonly group: string;
  readonly acknowledged: number;
  /** The acknowledged messages that the master does not have, oldest first. */
  readonly lost: readonly AcknowledgedSend[];
  /** The number of messages that are stored more than once. */
  readonly duplicated: number;
  /** The number of acknowledged messages that could not be checked, for each reason. They may or may not be stored. */
  readonly unchecked: ReadonlyMap<string, number>;
}

export interface GroupAccess {
  /** Reads the probe's messages from the group's current master. */
  pull(queueId: number, queueOffset: number): Promise<PullResult>;
  /** Sends one more message to a queue. */
  send(queueId: number): Promise<unknown>;
}

interface QueueContents {
  /** How many copies of each message the queue has, keyed by the message's sequence number. */
  readonly copies: ReadonlyMap<number, number>;
  readonly minOffset: number;
  /** The end of the readable messages. */
  readonly maxOffset: number;
}

type QueueResult = Omit<ReadBackResult, 'group' | 'acknowledged'>;

const reasons = {
  old: `only the latest ${maxKeptSends.toLocaleString('en')} are kept track of`,
  deleted: 'the queue now begins after them: they have expired, or this master never copied them',
  unreadable: 'the queue ends before them: they are lost, or not readable until the slaves have them',
} as const;

const retryMs = 500;

/**
 * Checks which of a group's acknowledged probe messages its master still has.
 * @param patienceMs how long to retry while it is unclear whether a message is lost or only late
 */
export async function readBackAcknowledged(
  group: string,
  ledger: SendLedger,
  access: GroupAccess,
  patienceMs: number,
): Promise<ReadBackResult> {
  const { acknowledged, kept } = ledger;
  const untilMs = performance.now() + patienceMs;
  const queues = await Promise.all(
    Array.from(
      Map.groupBy(kept, ({ queueId }) => queueId),
      ([queueId, sends]) => checkQueue(queueId, sends, ledger, access, untilMs),
    ),
  );
  const unchecked = new Map<string, number>(
    acknowledged > kept.length ? [[reasons.old, acknowledged - kept.length]] : [],
  );
  for (const [reason, count] of queues.flatMap((queue) => [...queue.unchecked]))
    unchecked.set(reason, (unchecked.get(reason) ?? 0) + count);
  return {
    group,
    acknowledged,
    lost: queues.flatMap(({ lost }) => lost).toSorted((a, b) => a.number - b.number),
    duplicated: queues.reduce((sum, { duplicated }) => sum + duplicated, 0),
    unchecked,
  };
}

async function checkQueue(
  queueId: number,
  sends: readonly AcknowledgedSend[],
  ledger: SendLedger,
  access: GroupAccess,
  untilMs: number,
): Promise<QueueResult> {
  // Queue offsets are reused after a loss, so the first send may not have the lowest offset.
  const fromOffset = sends.reduce((lowest, { queueOffset }) => Math.min(lowest, queueOffset), Infinity);
  let result: QueueResult | null = null;
  let hasSent = false;
  for (; ; await delay(retryMs)) {
    const isLastAttempt = performance.now() >= untilMs;
    try {
      result = compare(sends, await readQueue(queueId, fromOffset, ledger, access));
    } catch (thrown) {
      if (!isLastAttempt) continue;
      return result ?? { lost: [], duplicated: 0, unchecked: new Map([[errorText(thrown), sends.length]]) };
    }
    if (isLastAttempt || !result.unchecked.has(reasons.unreadable)) return result;
    // Send one more message. Once it is readable, any earlier message that is missing is lost rather than late.
    if (!hasSent) await access.send(queueId).catch(() => undefined);
    hasSent = true;
  }
}

async function readQueue(
  queueId: number,
  fromOffset: number,
  ledger: SendLedger,
  access: GroupAccess,
): Promise<QueueContents> {
  const copies = new Map<number, number>();
  // Read only up to the end offset of the first pull, so that other producers cannot prolong the read.
  const { minOffset, maxOffset } = await access.pull(queueId, fromOffset);
  // A truncated queue may end below `fromOffset`. Read at least its last message, which may have been sent after the
  // loss.
  let offset = Math.max(minOffset, Math.min(fromOffset, maxOffset - 1));
  while (offset < maxOffset) {
    const { messages, nextBeginOffset } = await access.pull(queueId, offset);
    if (nextBeginOffset <= offset) throw new Error(`queue ${queueId} cannot be read from offset ${offset}`);
    for (const { body } of messages) {
      const number = ledger.numberOf(body);
      if (number !== null) copies.set(number, (copies.get(number) ?? 0) + 1);
    }
    offset = nextBeginOffset;
  }
  return { copies, minOffset, maxOffset };
}

function compare(sends: readonly AcknowledgedSend[], { copies, minOffset, maxOffset }: QueueContents): QueueResult {
  const latest = [...copies.keys()].reduce((a, b) => Math.max(a, b), -1);
  const fateOf = ({ number, queueOffset }: AcknowledgedSend) => {
    if (queueOffset < minOffset) return reasons.deleted;
    return queueOffset < maxOffset || number < latest ? 'lost' : reasons.unreadable;
  };
  const missing = Map.groupBy(
    sends.filter(({ number }) => !copies.has(number)),
    fateOf,
  );
  const lost = missing.get('lost') ?? [];
  missing.delete('lost');
  return {
    lost,
    duplicated: [...copies.values()].filter((count) => count > 1).length,
    unchecked: new Map(Array.from(missing, ([reason, { length }]) => [reason, length])),
  };
}
