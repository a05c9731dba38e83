import type { StoredMessage } from '../types.ts';

/** Read access to the queues of a store, whether it is open in a broker or read offline from its files. */
export interface StoredQueues {
  queues(): Iterable<{ readonly topic: string; readonly queueId: number }>;
  minOffsetInQueue(topic: string, queueId: number): number;
  /** Returns the next offset to be written. */
  maxOffsetInQueue(topic: string, queueId: number): number;
  /** Returns null if the message has been deleted from the commit log. */
  messageAt(topic: string, queueId: number, queueOffset: number): StoredMessage | null;
}

/** The timer's progress, as last checkpointed by a broker. */
export interface TimerCheckpoint {
  /** All messages due before this time have been delivered. */
  readonly readTimeMs: number;
  /** Offset of the next message in the timer queue to be added to the wheel. */
  readonly queueOffset: number;
}

export interface PendingMessageSource {
  readonly store: StoredQueues;
  /** Returns a group's committed offset, or -1 if it has none. */
  committed(group: string, topic: string, queueId: number): number;
  readonly timer: TimerCheckpoint;
}

export interface BoundedCount {
  readonly atLeast: number;
  readonly isExact: boolean;
}

export interface NewestMessages {
  /** The messages, newest first. */
  readonly messages: Iterable<StoredMessage>;
  /** Queue offset of the oldest message in the scan. */
  readonly from: number;
  /** True if the scan covers every message back to the requested start, and false if it excludes older messages. */
  readonly isAll: boolean;
}

/**
 * Reads at most `count` messages of a queue, from its end back to `start`. A record that resolves a message always
 * comes later in the log, so a message that looks pending in this window really is pending.
 */
export function readNewestMessages(
  store: StoredQueues,
  topic: string,
  queueId: number,
  start: number,
  count: number,
): NewestMessages {
  const end = store.maxOffsetInQueue(topic, queueId);
  const first = Math.max(start, store.minOffsetInQueue(topic, queueId));
  const from = Math.max(first, end - count);
  return { messages: backwards(store, topic, queueId, from, end), from, isAll: from === first };
}

function* backwards(store: StoredQueues, topic: string, queueId: number, from: number, end: number) {
  for (let offset = end - 1; offset >= from; offset--) {
    const message = store.messageAt(topic, queueId, offset);
    // Stop at the first deleted message. The log is deleted from its start, so all older messages are gone too.
    if (message === null) return;
    yield message;
  }
}
