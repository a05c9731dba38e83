import { physicalOffsetOf, type SendRow, type ServedMessage } from '../history/ledger.ts';
import { type MessagesInput, isAnomalyTolerated } from '../history/messages-reading.ts';
import { hasQueueOffset } from '../history/rows.ts';
import type { EarlierFindings } from '../message-status.ts';

type Row = SendRow | ServedMessage;

/** What the queues and the log of a master show about each message. */
export class MasterContents {
  readonly rows: readonly ServedMessage[];
  readonly #reading: MessagesInput;
  /** The stored messages by key, including those that an earlier check found in files that have since expired. */
  readonly #byKey: ReadonlyMap<string, ServedMessage>;
  readonly #lastOfQueue: ReadonlyMap<string, ServedMessage>;
  /** The commit log offset of the last served message. Records beyond it may be leftovers of a truncation. */
  readonly #servedEnd: number;

  constructor(reading: MessagesInput, { places }: EarlierFindings) {
    const { stored, expiredBelow = 0 } = reading;
    this.rows = stored ?? [];
    this.#reading = reading;
    const expired = [...places.values()].filter((row) => physicalOffsetOf(row) < expiredBelow);
    this.#byKey = new Map([...expired, ...this.rows].map((row) => [row.key, row]));
    this.#lastOfQueue = new Map(this.rows.filter(hasQueueOffset).map((row) => [messageQueueKey(row), row]));
    this.#servedEnd = this.rows.reduce((end, { physicalOffset = 0 }) => Math.max(end, physicalOffset), 0);
  }

  rowOf(key: string): ServedMessage | undefined {
    return this.#byKey.get(key);
  }

  /** Whether the message is served, or is in the commit log and the check accepts that instead. */
  has(row: Row): boolean {
    return this.#byKey.has(row.key) || this.#isAcceptedUnserved(row);
  }

  /** Whether the message need not be served. */
  isExcused(row: Row): boolean {
    return this.isDeleted(row) || this.#isAcceptedUnserved(row);
  }

  isDeleted(row: Row): boolean {
    const { minOffset = 0 } = this.#reading;
    return minOffset > 0 && physicalOffsetOf(row) < minOffset;
  }

  /** Whether a missing message will never appear: its queue was read beyond its offset, or the commit log lacks it. */
  isGone(row: Row): boolean {
    const { standing, logKeys } = this.#reading;
    if (standing !== 'confirmed') return false;
    return this.#isPassed(row) || (isAnomalyTolerated(this.#reading, 'slow-queues') && logKeys?.has(row.key) === false);
  }

  /** Whether no deadline can prove the loss of a missing message. */
  isInDoubt({ key }: Row): boolean {
    const { standing, logKeys } = this.#reading;
    return standing === 'listed' || (isAnomalyTolerated(this.#reading, 'slow-queues') && logKeys?.has(key) !== false);
  }

  /** Whether the message's record in the commit log files may be a leftover of a truncation. */
  mayBeLeftOver(row: Row): boolean {
    return isAnomalyTolerated(this.#reading, 'slow-queues') && physicalOffsetOf(row) >= this.#servedEnd;
  }

  #isAcceptedUnserved(row: Row): boolean {
    if (!isAnomalyTolerated(this.#reading, 'unserved') || this.#byKey.has(row.key)) return false;
    return this.#reading.logKeys?.has(row.key) === true && !this.#isPassed(row);
  }

  /**
   * Whether the message's queue has advanced beyond it. A queue is built in commit log order, so this is also true if
   * the queue has a message from later in the log.
   */
  #isPassed(row: Row): boolean {
    const last = this.#lastOfQueue.get(messageQueueKey(row));
    if (last === undefined) return false;
    const { queueOffset = -1, physicalOffset = -1 } = last;
    return queueOffset >= (row.queueOffset ?? Infinity) || physicalOffset > physicalOffsetOf(row);
  }
}

export function messageQueueKey({ brokerName, topic, queueId }: Row): string {
  return `${brokerName} ${topic} ${queueId}`;
}
