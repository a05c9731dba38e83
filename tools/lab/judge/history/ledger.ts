import type { ViolatedInvariant } from '../../../base/failure.ts';
import { type Check, isLoss } from '../checks.ts';
import { hostText } from '../../../../reference-impl/message/host.ts';
import { parseOffsetMsgId } from '../../../../reference-impl/message/ids.ts';

/**
 * The row types of a run's ledger: send attempts, deliveries, the contents of each replica's log, and observations of
 * masters and epochs. Rows are plain data, stored as JSON lines in the evidence folder. All times are wall-clock ms on
 * one machine.
 */

/** The outcome of one send attempt: a `SendStatus` name, `refused` or `unknown`. */
export type OutcomeKind =
  | 'SEND_OK'
  /**
   * This and the next two: stored by the master, but not as durably as requested. The message may or may not survive.
   */
  | 'FLUSH_DISK_TIMEOUT'
  | 'FLUSH_SLAVE_TIMEOUT'
  | 'SLAVE_NOT_AVAILABLE'
  /** Rejected by the broker, or by the client before sending. The message must not be stored. */
  | 'refused'
  /** No response. The message may or may not be stored. */
  | 'unknown';

/**
 * `ordered`: sent to the producer's own queue, after the response to the previous one. `quiet`: sent to an almost idle queue.
 * `pop`, `retry`: its consumer uses POP, or may send it back. `scheduled`: a timer or delayed message of the final audit.
 */
export type SendKind =
  | 'ordinary'
  | 'batch'
  | 'large'
  | 'ordered'
  | 'quiet'
  | 'delayed'
  | 'timer'
  | 'scheduled'
  | 'transactional'
  | 'pop'
  | 'retry';

export type TransactionDecision = 'COMMIT_MESSAGE' | 'ROLLBACK_MESSAGE';

/** One attempt to send one message. Each retry is a separate row with the same key. */
export interface SendAttempt {
  readonly producer: string;
  /** Unique per message: `<run>-<producer>-<n>`. */
  readonly key: string;
  readonly attemptNo: number;
  readonly topic: string;
  readonly brokerName: string;
  /** The requested queue or, for a stored message, the queue in the broker's response. */
  readonly queueId: number;
  readonly sentMs: number;
  readonly answeredMs: number;
  readonly outcome: OutcomeKind;
  /** The response code, a client error code (10001 and up), or null without a response. */
  readonly code: number | null;
  readonly remark: string | null;
  /** Null unless the message was stored. */
  readonly queueOffset: number | null;
  /** Null unless the message was stored. */
  readonly offsetMsgId: string | null;
  /** Default: `ordinary`. */
  readonly kind?: SendKind;
  /** For a timer or delayed message: the earliest time of its delivery. */
  readonly dueMs?: number;
  /** For a transactional message. It never changes. */
  readonly decision?: TransactionDecision;
  /** For a message that a broker holds back: the queue in which it must arrive. */
  readonly chosenQueueId?: number;
  /** The broker that answered, where there is no `offsetMsgId`. */
  readonly address?: string | null;
  /** No event excuses its loss. */
  readonly isProtected?: true;
  /**
   * Sent through the Proxy, which does not say which broker stored it. Only its time decides whether its loss is
   * allowed.
   */
  readonly isProxied?: true;
}

/** A send, as far as its sender knows it. Without an outcome, it was acknowledged. */
export type Send = Pick<SendAttempt, 'key'> & Partial<SendAttempt>;

/** A send that tells which broker stored its message, and when. */
export type SendReceipt = Send & Pick<SendAttempt, 'brokerName' | 'sentMs' | 'answeredMs' | 'outcome' | 'offsetMsgId'>;

/** What a client did with a message after its send. */
export interface FollowUp {
  /**
   * Of a timer: `recalled` before it was due. Of a transaction: `ended` by the producer, or `asked` about by a broker.
   * Of POP: `given` with an invisible time, `hidden` for another, that change `repeated`, or `acknowledged`.
   * Of a consumer that retries: `failed` and sent back, or `consumed`.
   */
  readonly what:
    | 'recalled'
    | 'ended'
    | 'asked'
    | 'given'
    | 'hidden'
    | 'repeated'
    | 'acknowledged'
    | 'failed'
    | 'consumed';
  readonly key: string;
  /** The broker's time for `given` and `hidden`, otherwise the client's. */
  readonly atMs: number;
  /** The broker that answered. */
  readonly address?: string | null;
  /** For `recalled` and `ended`. Without a response, the broker may or may not have applied the request. */
  readonly outcome?: OutcomeKind;
  /** For POP: the end of the invisible time, according to the consumer's receipt handle. */
  readonly untilMs?: number;
  /** For `failed`: the number of failures, including this one. */
  readonly times?: number;
  /** For `failed`: the minimum delay before the retry. */
  readonly delayMs?: number;
}

/**
 * How a received message differs from what was sent. The fields are absent if it does not, and in ledgers of earlier
 * versions.
 */
export interface Alteration {
  /** A phrase that follows `messages arrived`, such as `without their tags`. */
  readonly altered?: string;
  readonly lacksKeys?: true;
}

export interface Delivery extends Alteration {
  readonly consumer: string;
  readonly key: string;
  readonly topic: string;
  readonly brokerName: string;
  /** The address of the broker that delivered the message. */
  readonly address: string;
  readonly queueId: number;
  readonly queueOffset: number;
  readonly physicalOffset: number;
  readonly readMs: number;
  /** Set if the broker was a slave when it delivered the message. */
  readonly isFromSlave?: true;
  /** When the broker stored the message in this topic. */
  readonly storedMs?: number;
  /** A committed message keeps the born timestamp of its half message. */
  readonly bornMs?: number;
  /** For a consumer that retries: how often the message has failed, according to the broker. */
  readonly times?: number;
}

/**
 * A delivery, as far as its reader knows it. One that was found in a log file, or by a stock client, has only its key.
 */
export type Served = Pick<Delivery, 'key'> & Partial<Delivery>;

/** A consumer group's offset in one queue, as one broker stores it. */
export interface ConsumerProgress {
  /** `found`: the offset that a broker had when the group first queried it. */
  readonly what: 'found' | 'committed';
  readonly consumerGroup: string;
  readonly topic: string;
  readonly brokerName: string;
  readonly address: string;
  readonly queueId: number;
  /** Null if the broker has no offset for the group. */
  readonly offset: number | null;
  readonly atMs: number;
}

export interface ReplicaLog {
  readonly brokerName: string;
  /** The broker id assigned by the controllers. */
  readonly brokerId: number;
  readonly address: string;
  /** The log's first physical offset. It can be later than the master's, if the replica did not copy from the start. */
  readonly startOffset: number;
  readonly keys: ReadonlySet<string>;
  /** The replica's messages, if they were read by pulling them as a consumer. */
  readonly given?: readonly Delivery[];
}

/** A report that a broker was the writable master in an epoch. */
export interface MasterObservation {
  readonly brokerName: string;
  readonly masterEpoch: number;
  readonly masterAddress: string;
  readonly seenMs: number;
  /** The origin of the report: a controller, a broker or a route. */
  readonly source: string;
}

export interface ConfirmSample {
  readonly address: string;
  readonly masterEpoch: number;
  readonly confirmOffset: number;
}

/** The epoch list of one replica, from `GET_BROKER_EPOCH_CACHE`. */
export interface ReplicaEpochs {
  readonly address: string;
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number }[];
  readonly maxOffset: number;
}

/** One violated invariant: `text` shows the first offending rows, `rows` holds them. */
export interface Violation extends ViolatedInvariant {
  readonly check: Check;
  /** Keys of all affected messages, for losses and other violations that get `origins`. */
  readonly keys?: readonly string[];
  readonly text: string;
  /** `text` without the rows. Absent if it shows none. */
  readonly summary?: string;
  /** `summary` without its count, if that is one: `messages are lost`. */
  readonly singular?: string;
  readonly rows: readonly object[];
}

export function queueName(row: {
  readonly topic: string;
  readonly brokerName: string;
  readonly queueId: number;
}): string {
  return `${row.topic}/${row.brokerName}/${row.queueId}`;
}

/** The times of the first and the last of some deliveries. */
export function deliverySpan(rows: readonly Delivery[]): [first: number, last: number] {
  const times = rows.map(({ readMs }) => readMs).sort((a, b) => a - b);
  return [times[0]!, times.at(-1)!];
}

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

/** The fields by which a violation is classified and matched with known issues. */
type Marks = Pick<Violation, 'id' | 'fields' | 'keys' | 'dependsOnTiming' | 'isOvertaken' | 'deliveredMs'>;

export function exampleRows(rows: readonly object[]): string[] {
  return rows.slice(0, 3).map((row) => JSON.stringify(row));
}

/** Creates a violation whose text shows the first three rows. Only the first twenty rows are kept. */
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
  return {
    ...violation(check, `${count} ${what}`, rows, marks),
    ...(count === 1 ? { singular: what } : {}),
    ...(isLoss({ check, id: marks?.id }) ? { count } : {}),
  };
}

/** One violation that counts its rows, or none if there are no rows. */
export function violationsOf(check: Check, rows: readonly object[], what: string, marks?: Marks): Violation[] {
  return rows.length === 0 ? [] : [countedViolation(check, rows.length, what, rows, marks)];
}

/**
 * One violation for an event that happened `count` times, or none. @param event a clause: `a NameServer left out a
 * broker`
 */
export function occurrencesOf(check: Check, rows: readonly object[], event: string, count = rows.length): Violation[] {
  if (count === 0) return [];
  return [
    { ...violation(check, `${count} times ${event}`, rows), ...(count === 1 ? { singular: `once ${event}` } : {}) },
  ];
}

export function keysOf(rows: readonly { readonly key: string }[]): Set<string> {
  return new Set(rows.map(({ key }) => key));
}

/** The rows of messages of which only the keys are known. */
export function keyRows(keys: Iterable<string>): { readonly key: string }[] {
  return Array.from(keys, (key) => ({ key }));
}

/** The broker that stored a message. @param brokers names by address */
export function storedBy(
  { offsetMsgId, address }: SendReceipt,
  brokers: ReadonlyMap<string, string>,
): string | undefined {
  const id = parseOffsetMsgId(offsetMsgId ?? '');
  return brokers.get(id === null ? (address ?? '') : hostText(id.storeHost));
}

export function physicalOffsetOf(row: Partial<Pick<Delivery & SendAttempt, 'physicalOffset' | 'offsetMsgId'>>): number {
  return row.physicalOffset ?? parseOffsetMsgId(row.offsetMsgId ?? '')?.physicalOffset ?? Infinity;
}

/** The rows whose key an earlier row has too. */
export function repeatedRows<Row extends { readonly key: string }>(rows: readonly Row[]): Row[] {
  return [...groupBy(rows, ({ key }) => key).values()].flatMap((same) => same.slice(1));
}
