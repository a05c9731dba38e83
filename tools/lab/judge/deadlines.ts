// When a message that has not arrived counts as lost.
import type { SendAttempt } from './history/ledger.ts';

/** A message is lost, whatever the load, if one that was due later arrived this long ago. */
export const overtakenMs = 10_000;

/** How long a healthy group may take to deliver a retry, a POP redelivery or a checked transaction once it is due. */
export const redeliveryMs = 20_000;
/**
 * How long a user's program may take to continue in a healthy cluster. A stock client refreshes its routes every 30 s, and a pull from a
 * silent broker takes another 30 s to time out.
 */
export const clientRecoveryMs = 70_000;

/** How long a consumer whose pace is unknown may take to commit a message. The Java client's `consumeTimeout` is the same. */
export const listenerMs = 15 * 60_000;

/** Whether a deadline had passed at `readMs`. It runs from `dueMs`, but not before `endMs`, since when the group has been healthy. */
export function isOverdue(
  dueMs: number,
  { endMs, readMs }: { readonly endMs: number; readonly readMs: number },
  allowedMs: number,
): boolean {
  return readMs > Math.max(dueMs, endMs) + allowedMs;
}

type Place = Pick<SendAttempt, 'key'> & Partial<Pick<SendAttempt, 'brokerName' | 'topic' | 'queueId' | 'queueOffset'>>;

/** Returns whether a message's queue was read up to its offset, so that waiting cannot help. @param served in the order of each queue */
export function passedIn(served: readonly Place[]): (send: Place) => boolean {
  const queueOf = ({ brokerName, topic, queueId }: Place) => `${brokerName} ${topic} ${queueId}`;
  const ends = new Map(served.map((row) => [queueOf(row), row.queueOffset]));
  return (send) => (ends.get(queueOf(send)) ?? -1) >= (send.queueOffset ?? Infinity);
}
