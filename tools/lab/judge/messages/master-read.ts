import { physicalOffsetOf, type Send, type Served } from '../history/ledger.ts';
import { type MessagesInput, tolerates } from '../history/messages-reading.ts';
import { hasPlace } from '../history/rows.ts';
import type { Earlier } from '../message-status.ts';

type Row = Send | Served;

/** What the queues and the log of a master show about each message. */
export class MasterRead {
  readonly rows: readonly Served[];
  readonly #reading: MessagesInput;
  /** Includes the messages that an earlier reading found in files that have expired since. */
  readonly #byKey: ReadonlyMap<string, Served>;
  readonly #lastOfQueue: ReadonlyMap<string, Served>;
  /** Records beyond the last served message may be what a truncation has left in the file. */
  readonly #servedEnd: number;

  constructor(reading: MessagesInput, { places }: Earlier) {
    const { stored, expiredBelow = 0 } = reading;
    this.rows = stored ?? [];
    this.#reading = reading;
    const expired = [...places.values()].filter((row) => physicalOffsetOf(row) < expiredBelow);
    this.#byKey = new Map([...expired, ...this.rows].map((row) => [row.key, row]));
    this.#lastOfQueue = new Map(this.rows.filter(hasPlace).map((row) => [queueOf(row), row]));
    this.#servedEnd = this.rows.reduce((end, { physicalOffset = 0 }) => Math.max(end, physicalOffset), 0);
  }

  rowOf(key: string): Served | undefined {
    return this.#byKey.get(key);
  }

  /** Whether the message is served, or the reading accepts it from the log. */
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
    return this.#isPassed(row) || (tolerates(this.#reading, 'slow-queues') && logKeys?.has(row.key) === false);
  }

  /** Whether no deadline can prove the loss of a missing message. */
  isInDoubt({ key }: Row): boolean {
    const { standing, logKeys } = this.#reading;
    return standing === 'listed' || (tolerates(this.#reading, 'slow-queues') && logKeys?.has(key) !== false);
  }

  /** Whether a record of the message in the log files may be the rest of a truncation. */
  mayBeLeftOver(row: Row): boolean {
    return tolerates(this.#reading, 'slow-queues') && physicalOffsetOf(row) >= this.#servedEnd;
  }

  #isAcceptedUnserved(row: Row): boolean {
    if (!tolerates(this.#reading, 'unserved') || this.#byKey.has(row.key)) return false;
    return this.#reading.logKeys?.has(row.key) === true && !this.#isPassed(row);
  }

  /** A queue is built in the order of the log, so it has also passed a message if it has one from later in the log. */
  #isPassed(row: Row): boolean {
    const last = this.#lastOfQueue.get(queueOf(row));
    if (last === undefined) return false;
    const { queueOffset = -1, physicalOffset = -1 } = last;
    return queueOffset >= (row.queueOffset ?? Infinity) || physicalOffset > physicalOffsetOf(row);
  }
}

export function queueOf({ brokerName, topic, queueId }: Row): string {
  return `${brokerName} ${topic} ${queueId}`;
}
