import type { ViolatedInvariant } from '../../base/failure.ts';
import type { Check } from './checks.ts';

/**
 * The ledger of one run: what a producer tried, what a consumer was given, what each replica's log holds and what was
 * seen of masters and epochs. Rows are plain data, one JSON line each in the evidence folder.
 * All instants are wall-clock ms of one machine.
 */

/** What came back of one attempted send, by the names of `SendStatus`, or why nothing did. */
export type OutcomeKind =
  | 'SEND_OK'
  /** Stored by the master, but not as safely as asked for: neither promised nor forbidden to be readable later. */
  | 'FLUSH_DISK_TIMEOUT'
  | 'FLUSH_SLAVE_TIMEOUT'
  | 'SLAVE_NOT_AVAILABLE'
  /** The broker (or the client before it sent anything) said no: must not be stored. */
  | 'refused'
  /** No answer: may be stored or not. */
  | 'unknown';

/** One send of one message: a retry of the same key is a row of its own. */
export interface Attempt {
  readonly producer: string;
  /** Unique per message: `<run>-<producer>-<n>`. */
  readonly key: string;
  readonly attemptNo: number;
  readonly topic: string;
  readonly brokerName: string;
  /** Queue asked for; for stored messages the queue that the broker named. */
  readonly queueId: number;
  readonly sentMs: number;
  readonly answeredMs: number;
  readonly outcome: OutcomeKind;
  /** Response code, or the client's own (10001 …), or null without an answer. */
  readonly code: number | null;
  readonly remark: string | null;
  /** Place in the queue; null unless stored. */
  readonly queueOffset: number | null;
  /** Offset message id; null unless stored. */
  readonly offsetMsgId: string | null;
  /** `ordered`: to the queue of its producer, once the one before it was answered. Most are sent alone, and have none. */
  readonly sentAs?: 'batch' | 'large' | 'ordered';
}

/** How a message that was read differs from what was sent. Absent if it does not, and in ledgers of former versions. */
export interface Alteration {
  /** For people, after `messages came`: `without their tags`. */
  readonly altered?: string;
  readonly lacksKeys?: true;
}

/** One message read from one queue of one broker. */
export interface Delivery extends Alteration {
  readonly consumer: string;
  readonly key: string;
  readonly topic: string;
  readonly brokerName: string;
  /** Address it was read from. */
  readonly address: string;
  readonly queueId: number;
  readonly queueOffset: number;
  readonly physicalOffset: number;
  readonly readMs: number;
  /** Its broker gave it out as a slave. */
  readonly isFromSlave?: true;
}

/** Where a consumer group is in one queue, as one broker stores it. */
export interface Progress {
  /** `found`: what a broker had when the group first came to it. */
  readonly what: 'found' | 'committed';
  readonly consumerGroup: string;
  readonly topic: string;
  readonly brokerName: string;
  readonly address: string;
  readonly queueId: number;
  /** Queue offset; null: the broker knows of none. */
  readonly offset: number | null;
  readonly atMs: number;
}

/** Keys that the log of one replica holds, however they were read. */
export interface ReplicaLog {
  readonly brokerName: string;
  /** Controller broker id. */
  readonly brokerId: number;
  readonly address: string;
  /** Where it begins: a replica may have started its copy later than the master's log does. */
  readonly startOffset: number;
  readonly keys: ReadonlySet<string>;
  /** Its messages as a consumer gets them, where they were read so. */
  readonly given?: readonly Delivery[];
}

/** Somebody presented itself, or was presented, as a master that takes writes. */
export interface MasterObservation {
  readonly brokerName: string;
  readonly masterEpoch: number;
  readonly masterAddress: string;
  readonly seenMs: number;
  /** Who said so: a controller, a broker, a route. */
  readonly source: string;
}

/** The confirm offset of one broker while it held one role. */
export interface ConfirmSample {
  readonly address: string;
  readonly masterEpoch: number;
  readonly confirmOffset: number;
}

/** Epoch list of one replica, as GET_BROKER_EPOCH_CACHE names it. */
export interface ReplicaEpochs {
  readonly address: string;
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number }[];
  readonly maxOffset: number;
}

/** One violated invariant: `text` shows the first offending rows, `rows` holds them. */
export interface Violation extends ViolatedInvariant {
  readonly check: Check;
  /** Keys of all affected messages, for violations that get `origins`. */
  readonly keys?: readonly string[];
  readonly text: string;
  /** `text` without the rows. Absent if it shows none. */
  readonly summary?: string;
  /** `summary` without its count, if that is one: `messages are lost`. */
  readonly singular?: string;
  readonly rows: readonly object[];
}

/** A queue's name in reports: `topic/brokerName/queueId`. */
export function queueName(row: {
  readonly topic: string;
  readonly brokerName: string;
  readonly queueId: number;
}): string {
  return `${row.topic}/${row.brokerName}/${row.queueId}`;
}

/** Rows by the key that `keyOf` gives, in their order. */
export function groupBy<T>(rows: Iterable<T>, keyOf: (row: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const row of rows) {
    const key = keyOf(row);
    const group = groups.get(key);
    if (group) group.push(row);
    else groups.set(key, [row]);
  }
  return groups;
}

/** What known issues distinguish a violation by. */
type Marks = Pick<Violation, 'id' | 'fields' | 'keys'>;

/** The rows that the text of a violation shows, as JSON. */
export function exampleRows(rows: readonly object[]): string[] {
  return rows.slice(0, 3).map((row) => JSON.stringify(row));
}

/** A violation over many rows: the text shows the first three, the rows keep the first twenty. */
export function violation(check: Check, what: string, rows: readonly object[], marks: Marks = {}): Violation {
  const shown = exampleRows(rows);
  const more = rows.length > 3 ? ` … and ${rows.length - 3} more` : '';
  return { check, ...marks, text: `${what}: ${shown.join('; ')}${more}`, summary: what, rows: rows.slice(0, 20) };
}

/** A violation that begins with a count. @param what follows the count: `messages are missing` */
export function countedViolation(
  check: Check,
  count: number,
  what: string,
  rows: readonly object[],
  marks?: Marks,
): Violation {
  return { ...violation(check, `${count} ${what}`, rows, marks), ...(count === 1 ? { singular: what } : {}) };
}

/** One violation that counts its rows, or none if there are no rows. */
export function violationsOf(check: Check, rows: readonly object[], what: string, marks?: Marks): Violation[] {
  return rows.length === 0 ? [] : [countedViolation(check, rows.length, what, rows, marks)];
}

/** The same for something that happened `count` times. @param event a clause: `a NameServer left out a broker` */
export function occurrencesOf(check: Check, rows: readonly object[], event: string, count = rows.length): Violation[] {
  if (count === 0) return [];
  return [
    { ...violation(check, `${count} times ${event}`, rows), ...(count === 1 ? { singular: `once ${event}` } : {}) },
  ];
}
