import type { ViolatedInvariant } from '../../../base/failure.ts';
import { type CheckName, isLoss } from '../checks.ts';
import { formatHost } from '../../../../reference-impl/message/host.ts';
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
   * `FLUSH_DISK_TIMEOUT`, `FLUSH_SLAVE_TIMEOUT` and `SLAVE_NOT_AVAILABLE` mean that the master stored the message, but
   * not as durably as requested. The message may or may not survive.
   */
  | 'FLUSH_DISK_TIMEOUT'
  | 'FLUSH_SLAVE_TIMEOUT'
  | 'SLAVE_NOT_AVAILABLE'
  /** Rejected by the broker, or by the client before sending. The message must not be stored. */
  | 'refused'
  /** No response. The message may or may not be stored. */
  | 'unknown';

/**
 * The kind of a sent message.
 *
 * - `ordered`: sent to the producer's own queue, after the response to the previous message.
 * - `quiet`: sent to an almost idle queue.
 * - `pop`: consumed with POP.
 * - `retry`: its consumer may send it back for a retry.
 * - `scheduled`: a timer or delayed message of the final audit.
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
  /** Whether the producer commits or rolls back a transactional message. The decision never changes. */
  readonly decision?: TransactionDecision;
  /** The queue in which a timer, delayed or transactional message must arrive when the broker releases it. */
  readonly chosenQueueId?: number;
  /** The address of the broker that responded. It identifies the broker if there is no `offsetMsgId`. */
  readonly address?: string | null;
  /** True if losing this message is always a violation, whichever faults occurred. */
  readonly isProtected?: true;
  /**
   * True if the message was sent through the Proxy, which does not report which broker stored it. Whether its loss is
   * allowed then depends only on the time of the send.
   */
  readonly isProxied?: true;
}

/** A send of which only the key is certain to be known. If `outcome` is absent, the send was acknowledged. */
export type SendRow = Pick<SendAttempt, 'key'> & Partial<SendAttempt>;

/** A send with enough data to determine which broker stored its message, and when. */
export type SendReceipt = SendRow &
  Pick<SendAttempt, 'brokerName' | 'sentMs' | 'answeredMs' | 'outcome' | 'offsetMsgId'>;

/** What a client did with a message after its send. */
export interface MessageFollowUp {
  /**
   * The action, which depends on the kind of message.
   *
   * - Timer: `recalled` before it was due.
   * - Transaction: `ended` by the producer, or `asked` about in a broker's transaction check.
   * - POP: `given` to the consumer with an invisible time, `hidden` for a new invisible time, `repeated` if that change
   *   was sent again, or `acknowledged`.\n- Consumer with retries: `failed` and sent back, or `consumed`.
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
  /** The time of the action, by the broker's clock for `given` and `hidden`, and otherwise by the client's. */
  readonly atMs: number;
  /** The broker that answered. */
  readonly address?: string | null;
  /**
   * The outcome of the request, for `recalled` and `ended`. If there was no response, the broker may or may not have
   * applied the request.
   */
  readonly outcome?: OutcomeKind;
  /** For POP: the end of the invisible time, according to the consumer's receipt handle. */
  readonly untilMs?: number;
  /** For `failed`: the number of failures, including this one. */
  readonly times?: number;
  /** For `failed`: the minimum delay before the retry. */
  readonly delayMs?: number;
}

/** How a received message differs from what was sent. The fields are absent if it does not differ. */
export interface MessageAlteration {
  /** A phrase that follows `messages arrived`, such as `without their tags`. */
  readonly altered?: string;
  readonly lacksKeys?: true;
}

export interface Delivery extends MessageAlteration {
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
 * A message that was read, of which only the key is certain to be known. A message that was found in a log file, or
 * received by a stock client, has only its key.
 */
export type ServedMessage = Pick<Delivery, 'key'> & Partial<Delivery>;

/** A consumer group's offset in one queue, as one broker stores it. */
export interface ConsumerProgress {
  /**
   * `committed`: the group committed this offset. `found`: a broker had this offset when the group first queried it.
   */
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

export interface ConfirmOffsetSample {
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
  readonly check: CheckName;
  /**
   * The keys of all affected messages. Set for losses, and for the other violations that record which brokers stored
   * the messages (`origins`).
   */
  readonly keys?: readonly string[];
  /** The addresses of the masters that delivered the affected messages. */
  readonly deliveredBy?: readonly string[];
  readonly text: string;
  /** The violation's text without the example rows. Absent if the text has no rows. */
  readonly summary?: string;
  /** The summary without its leading count, such as `messages are lost`. Set only if the count is 1. */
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

/** Says when some messages were delivered, and by which masters. */
export function deliveryMarks(rows: readonly Delivery[]): Required<Pick<Marks, 'deliveredMs' | 'deliveredBy'>> {
  const times = rows.map(({ readMs }) => readMs).sort((a, b) => a - b);
  const masters = rows.flatMap(({ address, isFromSlave }) => (isFromSlave ? [] : address));
  return { deliveredMs: [times[0]!, times.at(-1)!], deliveredBy: [...new Set(masters)] };
}

/** The fields by which a violation is classified and matched with known issues. */
type Marks = Pick<
  Violation,
  'id' | 'fields' | 'keys' | 'dependsOnTiming' | 'isOvertaken' | 'deliveredMs' | 'deliveredBy'
>;

export function exampleRows(rows: readonly object[]): string[] {
  return rows.slice(0, 3).map((row) => JSON.stringify(row));
}

/** Creates a violation whose text shows the first three rows. Only the first twenty rows are kept. */
export function violation(check: CheckName, what: string, rows: readonly object[], marks: Marks = {}): Violation {
  const shown = exampleRows(rows);
  const more = rows.length > 3 ? ` … and ${rows.length - 3} more` : '';
  return { check, ...marks, text: `${what}: ${shown.join('; ')}${more}`, summary: what, rows: rows.slice(0, 20) };
}

/**
 * Creates a violation whose text begins with a count.
 * @param what the words that follow the count, such as `messages are missing`
 */
export function countedViolation(
  check: CheckName,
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

/**
 * Returns a list with one violation whose text begins with the number of rows, or an empty list if there are no rows.
 */
export function violationsFromRows(
  check: CheckName,
  rows: readonly object[],
  what: string,
  marks?: Marks,
): Violation[] {
  return rows.length === 0 ? [] : [countedViolation(check, rows.length, what, rows, marks)];
}

/**
 * Returns a list with one violation for an event that happened `count` times, or an empty list if `count` is 0.
 * @param event a clause that describes the event, such as `a NameServer left out a broker`
 */
export function occurrenceViolations(
  check: CheckName,
  rows: readonly object[],
  event: string,
  count = rows.length,
): Violation[] {
  if (count === 0) return [];
  return [
    { ...violation(check, `${count} times ${event}`, rows), ...(count === 1 ? { singular: `once ${event}` } : {}) },
  ];
}

export function keysOf(rows: readonly { readonly key: string }[]): Set<string> {
  return new Set(rows.map(({ key }) => key));
}

/** Wraps each key in a row, for messages of which only the keys are known. */
export function keyRows(keys: Iterable<string>): { readonly key: string }[] {
  return Array.from(keys, (key) => ({ key }));
}

/**
 * Returns the name of the broker that stored a message.
 * @param brokers the broker names, keyed by address
 */
export function storingBrokerName(
  { offsetMsgId, address }: SendReceipt,
  brokers: ReadonlyMap<string, string>,
): string | undefined {
  const id = parseOffsetMsgId(offsetMsgId ?? '');
  return brokers.get(id === null ? (address ?? '') : formatHost(id.storeHost));
}

export function physicalOffsetOf(row: Partial<Pick<Delivery & SendAttempt, 'physicalOffset' | 'offsetMsgId'>>): number {
  return row.physicalOffset ?? parseOffsetMsgId(row.offsetMsgId ?? '')?.physicalOffset ?? Infinity;
}

/** Returns the rows that repeat the key of an earlier row. */
export function repeatedRows<Row extends { readonly key: string }>(rows: readonly Row[]): Row[] {
  return [...Map.groupBy(rows, ({ key }) => key).values()].flatMap((same) => same.slice(1));
}
