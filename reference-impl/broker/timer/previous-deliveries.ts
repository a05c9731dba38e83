import { dataViewOf } from '../../base/bytes.ts';
import { decodeRecord, physicalOffsetOf } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import type { MessageStore } from '../../store/types.ts';

type Store = Pick<MessageStore, 'offsetByTime' | 'getMessages'>;

/** The most records that one call reads, to keep the event loop responsive. */
const recordsMax = 4096;
const batchMax = 32;

/** The deliveries found in one queue, counted by identity. */
interface Deliveries {
  readonly counts: Map<string, number>;
  /** The store time and queue offset from which deliveries are counted. */
  sinceMs: number;
  from: number;
  /** The ranges of queue offsets that remain to be read. */
  readonly unread: { next: number; readonly end: number }[];
}

export interface PreviousDeliveriesOptions {
  readonly store: Store;
  /** The store time to scan from: the earliest due time of a message that may have been delivered. */
  readonly sinceMs: number;
  /** The end of the log when this broker became master. Earlier records must already be dispatched. */
  readonly endOffset: number;
  /** A string that occurs in the properties of every delivered message. It is used to skip other records cheaply. */
  readonly mark: string;
  /** Returns the identity that a delayed message and its delivery share, or null for other messages. */
  readonly identify: (message: StoredMessage) => string | null;
}

/**
 * Finds the deliveries made by a previous master, or by this broker before it was killed, so that they are not
 * repeated. It searches the log, which is exact, whereas saved or copied progress always lags behind.
 */
export class PreviousDeliveries {
  readonly #options: PreviousDeliveriesOptions;
  readonly #queues = new Map<string, Deliveries>();

  constructor(options: PreviousDeliveriesOptions) {
    this.#options = options;
  }

  /**
   * Scans the next part of a queue for deliveries. Returns false while records remain.
   * @param sinceMs a start time earlier than the default, for a message that was due earlier
   */
  read(topic: string, queueId: number, sinceMs = this.#options.sinceMs): boolean {
    const { store } = this.#options;
    const id = `${topic} ${queueId}`;
    let deliveries = this.#queues.get(id);
    if (deliveries === undefined || sinceMs < deliveries.sinceMs) {
      const from = store.offsetByTime(topic, queueId, sinceMs, 'LOWER');
      deliveries ??= { counts: new Map(), sinceMs, from: Number.POSITIVE_INFINITY, unread: [] };
      if (from < deliveries.from) deliveries.unread.push({ next: from, end: deliveries.from });
      deliveries.from = Math.min(from, deliveries.from);
      deliveries.sinceMs = sinceMs;
      this.#queues.set(id, deliveries);
    }
    for (let read = 0; read < recordsMax && deliveries.unread.length > 0; read += batchMax) {
      this.#readBatch(topic, queueId, deliveries);
    }
    return deliveries.unread.length === 0;
  }

  /**
   * Whether a message has already been delivered to a queue, which must be fully scanned. Each call that returns true
   * uses up one matching delivery.
   */
  take(topic: string, queueId: number, identity: string): boolean {
    const counts = this.#queues.get(`${topic} ${queueId}`)!.counts;
    const count = counts.get(identity) ?? 0;
    if (count > 0) counts.set(identity, count - 1);
    return count > 0;
  }

  #readBatch(topic: string, queueId: number, { unread, counts }: Deliveries): void {
    const { store, endOffset, mark, identify } = this.#options;
    const range = unread.at(-1)!;
    const count = Math.min(batchMax, range.end - range.next);
    const { records, nextBeginOffset } = store.getMessages(topic, queueId, range.next, count, null);
    let isRead = nextBeginOffset <= range.next || nextBeginOffset >= range.end;
    range.next = nextBeginOffset;
    for (const record of records) {
      const isOwn = physicalOffsetOf(dataViewOf(record), 0) >= endOffset;
      isRead ||= isOwn;
      const identity = !isOwn && record.includes(mark) ? identify(decodeRecord(record)) : null;
      if (identity !== null) counts.set(identity, (counts.get(identity) ?? 0) + 1);
    }
    if (isRead) unread.pop();
  }
}
