/** The interruption of sending or consuming, from a failure to the end of the observation. */
export interface Interruption {
  /** The longest time without a message. */
  readonly stoppedMs: number;
  readonly hasResumed: boolean;
}

export interface MessageCounts {
  /**
   * Messages that the program reported as acknowledged or, without such reports, that a broker answered with SEND_OK.
   */
  readonly acknowledged: number;
  /** Messages that the program reported as failed. */
  readonly failed: number;
  /** Messages that the program sent, that no broker answered with SEND_OK, and that the master does not have. */
  readonly unacknowledged: number;
  /**
   * The distinct messages in `unacknowledged` that the program never resent successfully with the same keys or body.
   * One-way sends do not count.
   */
  readonly abandoned: number;
  /**
   * The part of `unacknowledged` whose retry cannot be recognized, because other messages have the same keys and body.
   */
  readonly untraceable: number;
  /** Messages that were stored or delivered with a different body, tag, keys or properties. */
  readonly altered: number;
  /** Messages that a broker answered with SEND_OK, but that the master does not have. */
  readonly lostByServer: number;
  /** Messages that a consumer sent back for a retry and a broker accepted, but whose retry the master does not have. */
  readonly lostRetries: number;
  /**
   * Messages that the program reported as acknowledged, that no broker answered with SEND_OK, and that the master does
   * not have.
   */
  readonly unconfirmed: number;
  /** The part of `unconfirmed` that a broker answered with a status such as FLUSH_SLAVE_TIMEOUT. */
  readonly unreplicated: number;
  /** Transactions that the program committed, and rolled back when a broker checked them. */
  readonly revoked: number;
  /**
   * Messages that the master has, but that the program never processed. This is the sum of `dropped`, `stuck`,
   * `displaced`, `skipped` and `stalled`.
   */
  readonly unprocessed: number;
  /** Delivered, but not reported as processed. */
  readonly dropped: number;
  /** Delivered to a consumer that has stopped committing. */
  readonly stuck: number;
  /** Not delivered, because the consumer had read another message at the same queue offset. */
  readonly displaced: number;
  /** Not delivered, because the consumer continued at a later offset. */
  readonly skipped: number;
  /** Not delivered, because the consumer no longer receives anything. */
  readonly stalled: number;
  /** Messages that are older than the point where a consumer began. */
  readonly beforeStart: number;
  /** Due or committed messages that the master still holds back. */
  readonly overdue: number;
  /** Messages whose retry the master holds back beyond the deadline. */
  readonly overdueRetries: number;
  /** Messages that a POP consumer did not acknowledge, and did not get again by the deadline. */
  readonly notRedelivered: number;
  /** Messages that are in their topic although a broker confirmed their recall in time. */
  readonly recalled: number;
  /** Messages that were delivered before they were due. */
  readonly early: number;
  /** Messages that are in their topic although their transaction was rolled back. */
  readonly rolledBack: number;
  /**
   * Messages that were processed or, where the program does not report that, delivered more than once. Retries do not
   * count.
   */
  readonly duplicates: number;
  /** The part of `duplicates` that the master has stored more than once. */
  readonly storedTwice: number;
  /** Messages that were sent again before the failure, although a broker had answered SEND_OK. */
  readonly resent: number;
  /** Messages that were first delivered after a later message of their queue. */
  readonly outOfOrder: number;
  /** Delayed and timer messages that are not due yet. */
  readonly scheduled: number;
  /** Transactions that the program has neither committed nor rolled back. */
  readonly undecided: number;
  /** Delivered messages that the consumer has not committed yet. */
  readonly uncommitted: number;
  readonly retrying: number;
  readonly deadLetters: number;
}

export interface TopicResult {
  readonly topic: string;
  readonly sent: number;
  /** The number of messages that a broker acknowledged. */
  readonly acknowledged: number;
  readonly groups: readonly { readonly group: string; readonly delivered: number }[];
  readonly reportsProcessing: boolean;
}

/** A reason why the fate of some messages is unknown. `doubtText` explains each. */
export type Doubt =
  | { readonly kind: 'no-events' }
  | { readonly kind: 'ambiguous-ids' | 'unmatched-ids' | 'unread'; readonly names: readonly string[] }
  | { readonly kind: CountedDoubt; readonly count: number };
/** The kinds of doubt that concern what a consumer does with stored messages. */
export const consumerDoubtKinds = [
  'backlog',
  'unassigned',
  'unfinished',
  'uncommitted',
  'due-retries',
  'late',
] as const;
type CountedDoubt =
  (typeof consumerDoubtKinds)[number] | 'unchecked-transactions' | 'partly-sent' | 'forgotten-commits';

/** Returns a list with one doubt about `count` messages, or an empty list if `count` is 0. */
export function countedDoubt(kind: CountedDoubt, count: number): Doubt[] {
  return count === 0 ? [] : [{ kind, count }];
}

export interface ProgramMessages extends MessageCounts {
  /**
   * The setting that allows all losses in `lostByServer`. Null if there are none, or if the settings forbid any of
   * them.
   */
  readonly allowedBy: 'allAckInSyncStateSet' | 'enableElectUncleanMaster' | 'transientStorePoolEnable' | null;
  readonly reportsSends: boolean;
  readonly topics: readonly TopicResult[];
  readonly doubts: readonly Doubt[];
}

export interface ProgramResult {
  readonly watchedMs: number;
  readonly wasOverloaded: boolean;
  /** The interruption of sending. Null if only the lab sent messages before the failure. */
  readonly sending: Interruption | null;
  /** The interruption of consuming, over all queues. Null if the program consumed nothing before the failure. */
  readonly consuming: Interruption | null;
  /** The interruption of consuming in the worst of the busy consumer groups and queues. */
  readonly worstQueue?: Interruption | null;
  /** The time from the election of a new master to the program's first send to it. */
  readonly staleRouteMs?: number;
  /** The language that the producer's client library declares, such as `JAVA`. Absent behind the Proxy. */
  readonly language?: string;
  readonly messages?: ProgramMessages;
}
