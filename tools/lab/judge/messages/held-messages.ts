// Tracks the delivery of messages that depend on a background service of the broker: timers, transactions, retries and
// POP redeliveries.
import { lostAfterOvertakenMs } from '../deadlines.ts';
import { type MessageFollowUp, keysOf, type SendRow } from '../history/ledger.ts';
import type { MessagesInput } from '../history/messages-reading.ts';
import { deliveryKindOf, isAcknowledged } from '../history/rows.ts';
import { messageQueueKey } from './master-read.ts';

export interface DeliveryProgress {
  /** The earliest time at which the message's last delivery could happen. */
  readonly dueMs: number;
  readonly arrivedMs: number | undefined;
  readonly isRecalled?: boolean;
  /**
   * True if a background service had to deliver the message, so that its arrival shows how far that service had
   * progressed.
   */
  readonly wasHeld: boolean;
}

/**
 * Returns the delivery progress of each acknowledged message, by key. The map is empty for traffic that records no
 * follow-ups.
 */
export function deliveryProgressByKey({
  sends,
  stored,
  followUps,
}: Pick<MessagesInput, 'sends' | 'stored' | 'followUps'>): Map<string, DeliveryProgress> {
  if (followUps === undefined) return new Map();
  const storedTimes = new Map(stored?.map(({ key, storedMs }) => [key, storedMs]));
  const byKey = Map.groupBy(followUps, ({ key }) => key);
  const progress = (send: SendRow) => progressOfSend(send, byKey.get(send.key) ?? [], storedTimes.get(send.key));
  return new Map(sends.filter(isAcknowledged).map((send) => [send.key, progress(send)]));
}

function progressOfSend(
  send: SendRow,
  followUps: readonly MessageFollowUp[],
  storedMs: number | undefined,
): DeliveryProgress {
  const { answeredMs = 0, dueMs = answeredMs } = send;
  const kind = deliveryKindOf(send);
  const first = (wanted: MessageFollowUp['what']) => followUps.find(({ what }) => what === wanted);
  if (kind === 'transaction') return { dueMs, arrivedMs: storedMs, wasHeld: first('asked') !== undefined };
  if (kind === 'retry') {
    const failed = followUps.findLast(({ what }) => what === 'failed');
    const retryMs = failed && failed.atMs + (failed.delayMs ?? 0);
    return { dueMs: retryMs ?? dueMs, arrivedMs: first('consumed')?.atMs, wasHeld: failed !== undefined };
  }
  if (kind === 'pop') {
    const leases = followUps.filter(({ what }) => what === 'given' || what === 'hidden');
    const arrivedMs = leases.length === 0 ? undefined : first('acknowledged')?.atMs;
    const expired = leases.at(arrivedMs === undefined ? -1 : -2);
    return { dueMs: expired?.untilMs ?? dueMs, arrivedMs, wasHeld: expired !== undefined };
  }
  return { dueMs, arrivedMs: storedMs, isRecalled: first('recalled') !== undefined, wasHeld: true };
}

/** Returns a predicate that is true for a missing message if a message that was due after it arrived long ago. */
export function createOvertakenPredicate(
  reading: MessagesInput,
  progress: ReadonlyMap<string, DeliveryProgress>,
): (send: SendRow) => boolean {
  const { readMs = 0, followUps } = reading;
  if (followUps === undefined) return overtakenInQueue(reading);
  const passedMs = [...progress.values()]
    .filter(({ wasHeld, arrivedMs = Infinity }) => wasHeld && arrivedMs + lostAfterOvertakenMs < readMs)
    .reduce((latest, { dueMs }) => Math.max(latest, dueMs), -Infinity);
  return ({ key }) => (progress.get(key)?.dueMs ?? Infinity) < passedMs;
}

/**
 * Like `createOvertakenPredicate`, for traffic that several brokers and services deliver. There, only a message that
 * was sent later to the same queue shows how far delivery has progressed.
 */
function overtakenInQueue({ sends, stored, readMs = 0 }: MessagesInput): (send: SendRow) => boolean {
  const old = keysOf((stored ?? []).filter(({ storedMs = Infinity }) => storedMs + lostAfterOvertakenMs < readMs));
  const arrived = sends.filter(({ key, dueMs }) => dueMs !== undefined && old.has(key));
  const queues = Map.groupBy(arrived, messageQueueKey);
  return (send) => {
    const { answeredMs = Infinity, dueMs = Infinity } = send;
    const overtakes = (other: SendRow) => (other.sentMs ?? 0) > answeredMs && (other.dueMs ?? 0) > dueMs;
    // The sends are in the order of their responses, so the search can end at the first that is not later.
    const last = queues
      .get(messageQueueKey(send))
      ?.findLast((other) => (other.answeredMs ?? 0) <= answeredMs || overtakes(other));
    return last !== undefined && overtakes(last);
  };
}
