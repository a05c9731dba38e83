// Defines the record that every check of messages adds to the history. Each kind of traffic fills in the evidence that
// it has, and lists what it tolerates.
import type { FailureFields } from '../../../base/failure.ts';
import type { FaultFreePeriod } from '../invariants/consumer-offsets.ts';
import type { FilteredDeliveries } from '../invariants/filtered.ts';
import {
  type ConsumerProgress,
  type Delivery,
  keyRows,
  type MessageFollowUp,
  type ReplicaLog,
  type SendRow,
  type SendKind,
  type ServedMessage,
  type Violation,
} from './ledger.ts';
import type { BaseReading, GroupEvidence, MasterStanding, WaitOutcome } from './reading.ts';
import { isRolledBack } from './rows.ts';

/**
 * An anomaly that a check of messages does not count as a violation. Tolerated message losses are specified separately,
 * in `group.tolerance`.
 */
export type ToleratedAnomaly =
  /** The read may include messages that `sends` does not list. */
  | 'unlisted-sends'
  /**
   * A timer, delayed or committed message may be stored twice, because brokers save their progress with such messages
   * only periodically.
   */
  | 'repeats'
  /** Like `repeats`, but only after the group has had a fault, a process exit or a change of master. */
  | 'repeats-after-faults'
  /** A consumer may have received a message whose queue offset was later reused for another message. */
  | 'revoked-deliveries'
  /**
   * Consume queues may lag without limit, so a missed deadline does not prove the loss of a message that is, or may be,
   * in the commit log.
   */
  | 'slow-queues'
  /** The group may be unhealthy, so a message in the master's log need not be served yet. */
  | 'unserved'
  /**
   * The upgrade plan discards the stores once they have been consumed, so a message that a consumer has processed need
   * not be served any more.
   */
  | 'drained-stores';

/** The sends, stored messages and deliveries that the message invariants examine. */
export interface MessageRows {
  readonly sends: readonly SendRow[];
  /** The messages that the masters serve, in the order of each queue. */
  readonly stored: readonly ServedMessage[];
  /** What consumers received during the run. */
  readonly deliveries?: readonly ServedMessage[];
  /**
   * What clients did with messages after sending them, in the order in which it happened. If present, these rows decide
   * whether a POP or retried message has arrived.
   */
  readonly followUps?: readonly MessageFollowUp[];
  readonly tolerates?: readonly ToleratedAnomaly[];
  /** The group's history and settings, which decide the losses that are allowed. If absent, no loss is allowed. */
  readonly group?: GroupEvidence;
  /** When the read of `stored` began. */
  readonly readMs?: number;
  /**
   * Messages that are acknowledged or due after this time are left to a later check. Set only for traffic that
   * continues from one check to the next. It is `Infinity` in the last check.
   */
  readonly untilMs?: number;
  readonly transactionTimeOutMs?: number;
  /**
   * True if brokers deliver only messages that no failover can truncate, as in controller mode with
   * `allAckInSyncStateSet`.
   */
  readonly givesOutSafely?: boolean;
  /** What consumers with a filter received during the run. */
  readonly filtered?: readonly FilteredDeliveries[];
  /** What consumers with a filter receive if they start at the time of the reading. */
  readonly filteredNow?: readonly FilteredDeliveries[];
  /** The logs of the in-sync replicas, read after they have had time to catch up. */
  readonly replicas?: readonly ReplicaLog[];
  /** The offsets that consumer groups committed and found. */
  readonly progress?: readonly ConsumerProgress[];
  /** The fault-free periods, in which slaves could copy consumer offsets from their master. */
  readonly calm?: readonly FaultFreePeriod[];
}

/**
 * The history record of one check of messages. It extends `MessageRows` with the evidence that decides what became of a
 * missing message.
 */
export interface MessagesReading extends BaseReading, Omit<MessageRows, 'stored'> {
  readonly type: 'messages';
  /** The messages that were read from the brokers, or null if nothing could be read. */
  readonly stored: readonly ServedMessage[] | null;
  readonly wait: WaitOutcome;
  /**
   * Whether the broker was still master after the read, if that was checked. Before the deadline, only a read from a
   * `confirmed` master can prove a loss.
   */
  readonly standing?: MasterStanding;
  /** The keys in the commit log, if it was read. */
  readonly logKeys?: ReadonlySet<string>;
  /**
   * The start offset of the master's log. Set if the scenario lets a broker delete old files, or copy only the last
   * file.
   */
  readonly minOffset?: number;
  /**
   * The commit log files below this offset have expired. Messages that an earlier check found in them count as stored.
   */
  readonly expiredBelow?: number;
  /** The keys of the messages that the scenario loses on purpose. */
  readonly sacrificed?: ReadonlySet<string>;
  /** The addresses of the in-sync replicas that `replicas` must include. Null if they could not be determined. */
  readonly members?: readonly string[] | null;
  /** Consumers must have received what was acknowledged before this time. With Infinity, every stored message. */
  readonly deliveredUntilMs?: number;
  /**
   * The time from which `deliveries` was recorded. Earlier messages were delivered to the store's consumers before its
   * upgrade.
   */
  readonly consumedSinceMs?: number;
  /**
   * The keys of the timer, delayed or transactional messages that some replica was seen to release to their topic, but
   * that the master's log lacks.
   */
  readonly truncated?: ReadonlySet<string>;
  /** The deliveries that a consumer failed to process, and that its broker must therefore repeat. */
  readonly failed?: readonly Delivery[];
  /** Keys of the retries in the master's commit log. If the log was not read, no retry may be lost. */
  readonly retried?: ReadonlySet<string>;
  /**
   * The retries that some replica was seen to have but the master's log lacks, as a map from message key to
   * `offsetMsgId`.
   */
  readonly erasedRetries?: ReadonlyMap<string, string>;
  /**
   * Facts about what happened before the check. Known issues are matched against these fields to recognize their
   * triggers.
   */
  readonly fields?: FailureFields;
  /** The kind of loss, for a reading that lacks the observations from which it follows. */
  readonly marks?: Pick<Violation, 'id' | 'isOvertaken'>;
}

export type MessagesInput = Omit<MessagesReading, 'type' | 'atMs'>;

export function isAnomalyTolerated(messages: Pick<MessageRows, 'tolerates'>, what: ToleratedAnomaly): boolean {
  return messages.tolerates?.includes(what) === true;
}

/** What a traffic's clients have recorded. Each traffic supplies all of its rows, so that no check can omit any. */
export type ClientRows = Pick<MessagesReading, 'sends' | 'deliveries' | 'followUps' | 'failed'>;

/** The parts of a read without which a check would silently find nothing, or could not trace a loss to its broker. */
type RequiredRead = Pick<MessagesReading, 'stored'> & { readonly group: GroupEvidence | undefined };

export function messagesReading<Clients extends ClientRows, Read extends RequiredRead>(
  clients: Clients,
  read: Read & Partial<Omit<MessagesReading, keyof ClientRows | 'type' | 'atMs' | 'wait' | 'tolerates'>>,
  tolerates: readonly ToleratedAnomaly[],
) {
  return { type: 'messages' as const, ...clients, ...read, tolerates };
}

/**
 * Builds the evidence for a check that some sent messages arrived, in a topic or log that may also contain other
 * messages.
 * @param kind if given, replaces the kind of each send
 */
export function arrivalEvidence(sends: readonly SendRow[], stored: MessagesReading['stored'], kind?: SendKind) {
  const rows = kind === undefined ? sends : sends.map((send): SendRow => ({ ...send, kind }));
  return messagesReading({ sends: rows }, { stored, group: undefined }, ['unlisted-sends']);
}

/**
 * Like `arrivalEvidence`, for the keys in whole commit logs. These keep the half message of a rolled-back transaction,
 * and do not show whether a POP consumer has processed a message.
 */
export function commitLogEvidence(sends: readonly SendRow[], keys: Iterable<string>) {
  const popAsOrdinary = (send: SendRow): SendRow => (send.kind === 'pop' ? { ...send, kind: 'ordinary' } : send);
  const logged = sends.filter((send) => !isRolledBack(send)).map(popAsOrdinary);
  return arrivalEvidence(logged, keyRows(keys));
}
