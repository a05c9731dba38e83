// How far the messages have come that a background service of the broker must deliver.
import { overtakenMs } from '../deadlines.ts';
import { type FollowUp, groupBy, keysOf, type Send } from '../history/ledger.ts';
import type { MessagesInput } from '../history/messages-reading.ts';
import { deliveryKindOf, isAcknowledged } from '../history/rows.ts';
import { queueOf } from './master-read.ts';

export interface Progress {
  /** The earliest time of its last delivery. */
  readonly dueMs: number;
  readonly arrivedMs: number | undefined;
  readonly isRecalled?: boolean;
  /** A background service had to deliver it, so its arrival shows how far that service had come. */
  readonly wasHeld: boolean;
}

/** The progress of each acknowledged message, by key. Empty for traffic that records no follow-ups. */
export function progressOf({
  sends,
  stored,
  followUps,
}: Pick<MessagesInput, 'sends' | 'stored' | 'followUps'>): Map<string, Progress> {
  if (followUps === undefined) return new Map();
  const storedTimes = new Map(stored?.map(({ key, storedMs }) => [key, storedMs]));
  const byKey = groupBy(followUps, ({ key }) => key);
  const progress = (send: Send) => progressOfSend(send, byKey.get(send.key) ?? [], storedTimes.get(send.key));
  return new Map(sends.filter(isAcknowledged).map((send) => [send.key, progress(send)]));
}

function progressOfSend(send: Send, followUps: readonly FollowUp[], storedMs: number | undefined): Progress {
  const { answeredMs = 0, dueMs = answeredMs } = send;
  const kind = deliveryKindOf(send);
  const first = (wanted: FollowUp['what']) => followUps.find(({ what }) => what === wanted);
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

/** Returns whether a message that was due later than a missing one arrived long ago. */
export function overtakenIn(reading: MessagesInput, progress: ReadonlyMap<string, Progress>): (send: Send) => boolean {
  const { readMs = 0, followUps } = reading;
  if (followUps === undefined) return overtakenInQueue(reading);
  const passedMs = [...progress.values()]
    .filter(({ wasHeld, arrivedMs = Infinity }) => wasHeld && arrivedMs + overtakenMs < readMs)
    .reduce((latest, { dueMs }) => Math.max(latest, dueMs), -Infinity);
  return ({ key }) => (progress.get(key)?.dueMs ?? Infinity) < passedMs;
}

/**
 * Where several brokers and services deliver, only a message that was sent later to the same queue shows their
 * progress.
 */
function overtakenInQueue({ sends, stored, readMs = 0 }: MessagesInput): (send: Send) => boolean {
  const old = keysOf((stored ?? []).filter(({ storedMs = Infinity }) => storedMs + overtakenMs < readMs));
  const arrived = sends.filter(({ key, dueMs }) => dueMs !== undefined && old.has(key));
  const queues = Map.groupBy(arrived, queueOf);
  return (send) => {
    const { answeredMs = Infinity, dueMs = Infinity } = send;
    const overtakes = (other: Send) => (other.sentMs ?? 0) > answeredMs && (other.dueMs ?? 0) > dueMs;
    // The sends are in the order of their responses, so the search can end at the first that is not later.
    const last = queues
      .get(queueOf(send))
      ?.findLast((other) => (other.answeredMs ?? 0) <= answeredMs || overtakes(other));
    return last !== undefined && overtakes(last);
  };
}
