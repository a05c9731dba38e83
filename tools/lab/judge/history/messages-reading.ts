// The one reading of messages. Every kind of traffic fills in the evidence that it has, and names what it tolerates.
import type { FailureFields } from '../../../base/failure.ts';
import type { FaultFreePeriod } from '../invariants/consumer-offsets.ts';
import type { FilteredDeliveries } from '../invariants/filtered.ts';
import type { ConsumerProgress, Delivery, FollowUp, ReplicaLog, Send, SendKind, Served, Violation } from './ledger.ts';
import type { BaseReading, GroupEvidence, MasterStanding, Wait } from './reading.ts';

/** What is no violation in a reading. The losses that it tolerates are in its `group`. */
export type Tolerated =
  /** The read may include messages that `sends` does not list. */
  | 'unlisted-sends'
  /**
   * A timer, delayed or committed message may be stored again. Brokers save their progress with these only
   * periodically.
   */
  | 'repeats'
  /** The same, but only once the group has had a fault, an exit or a change of master. */
  | 'repeats-after-faults'
  /** A consumer may have received a message whose offset was then given to another. */
  | 'revoked-deliveries'
  /** No deadline proves the loss of a message that the commit log has, or may have. */
  | 'slow-queues'
  /** The group may be unhealthy, so a message in the master's log need not be served yet. */
  | 'unserved'
  /**
   * A plan discards the stores once they are consumed, so a message that a consumer has processed need not be served.
   */
  | 'drained-stores';

/** The rows that the invariants examine. */
export interface Messages {
  readonly sends: readonly Send[];
  /** What the masters serve, in the order of each queue. */
  readonly stored: readonly Served[];
  /** What consumers received during the run. */
  readonly deliveries?: readonly Served[];
  /**
   * In the order in which the clients saw them. If present, they decide whether a POP or retried message has arrived.
   */
  readonly followUps?: readonly FollowUp[];
  readonly tolerates?: readonly Tolerated[];
  /** Without it, no loss is allowed. */
  readonly group?: GroupEvidence;
  /** When the read of `stored` began. */
  readonly readMs?: number;
  /**
   * Only for traffic that continues from one reading to the next: messages that are acknowledged or due after this time
   * are left to a later one. Infinity for the last.
   */
  readonly untilMs?: number;
  readonly transactionTimeOutMs?: number;
  /** Brokers deliver only messages that no failover can truncate: controller mode with `allAckInSyncStateSet`. */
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

/** Adds the evidence that decides what became of a message that is not there. */
export interface MessagesReading extends BaseReading, Omit<Messages, 'stored'> {
  readonly type: 'messages';
  /** Null if nothing could be read. */
  readonly stored: readonly Served[] | null;
  readonly wait: Wait;
  /**
   * What the broker was after the read, if that was examined. Only a `confirmed` one proves a loss before the deadline.
   */
  readonly standing?: MasterStanding;
  /** The keys in the commit log, if it was read. */
  readonly logKeys?: ReadonlySet<string>;
  /** The start of the master's log, if the scenario lets it delete old files or copy only the last. */
  readonly minOffset?: number;
  /** The files below this offset have expired. What an earlier reading found there counts as stored. */
  readonly expiredBelow?: number;
  /** Keys that the scenario gives up on purpose. */
  readonly sacrificed?: ReadonlySet<string>;
  /** The addresses of the in-sync replicas that `replicas` must include. Null if they could not be determined. */
  readonly members?: readonly string[] | null;
  /** Consumers must have received what was acknowledged before this time. With Infinity, every stored message. */
  readonly deliveredUntilMs?: number;
  /** When `deliveries` begins. Earlier messages went to the consumers of a store before its upgrade. */
  readonly consumedSinceMs?: number;
  /** Keys of the held messages that some replica was seen to write to their topic, and that the master's log lacks. */
  readonly truncated?: ReadonlySet<string>;
  /** The deliveries that a consumer has failed, and that its broker must therefore repeat. */
  readonly failed?: readonly Delivery[];
  /** Keys of the retries in the master's commit log. If the log was not read, no retry may be lost. */
  readonly retried?: ReadonlySet<string>;
  /** The `offsetMsgId` of each retry that a replica was seen to have, and that the master's log lacks, by key. */
  readonly erasedRetries?: ReadonlyMap<string, string>;
  /** What preceded the reading, by which known issues name their triggers. */
  readonly fields?: FailureFields;
  /** Only from version 1, which saved the workload's messages already classified. */
  readonly marks?: Pick<Violation, 'id' | 'isOvertaken'>;
}

export type MessagesInput = Omit<MessagesReading, 'type' | 'atMs'>;

export function tolerates(messages: Pick<Messages, 'tolerates'>, what: Tolerated): boolean {
  return messages.tolerates?.includes(what) === true;
}

/**
 * The reading of some messages in a topic or log that may also have others.
 * @param kind replaces the kind of each send
 */
export function arrivalsOf(sends: readonly Send[], stored: MessagesReading['stored'], kind?: SendKind) {
  return {
    type: 'messages',
    sends: kind === undefined ? sends : sends.map((send): Send => ({ ...send, kind })),
    stored,
    tolerates: ['unlisted-sends'],
  } as const;
}
