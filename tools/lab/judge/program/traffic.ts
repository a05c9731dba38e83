// The types that record the traffic between a program and the brokers. The commit logs alone cannot show whether the
// program or a broker caused a loss: an isolated master also stores and delivers messages that it never acknowledges,
// and truncates them later.
import type { SendAttempt } from '../history/ledger.ts';

export type SendResponse = Pick<
  SendAttempt,
  'answeredMs' | 'outcome' | 'code' | 'remark' | 'queueId' | 'queueOffset' | 'offsetMsgId'
>;

/** Candidates for the id by which a program's JSON lines refer to a message. */
export interface MessageIdCandidates {
  /** The message's keys, and its body if that is short. */
  readonly names: readonly string[];
  /** The strings and numbers of a JSON body, by path. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** One message of a send request. Its outcome is `unknown` until the broker responds. */
export interface TappedSend extends SendResponse, MessageIdCandidates {
  /** The lab's identifier for the message. A client library's retries have the same key. */
  readonly key: string;
  readonly topic: string;
  readonly tags?: string;
  readonly bodyCrc?: number;
  readonly keysCrc?: number;
  /** The checksums of the message's body, tag and keys, and of each property that the program set. */
  readonly contents?: readonly number[];
  readonly broker: string;
  readonly sentMs: number;
  readonly isOneway?: boolean;
  /** True if the lab, not the program, sent the message, because of `--feed`. */
  readonly isFed?: boolean;
  /** For a delayed or timer message, the earliest time of delivery. */
  readonly dueMs?: number;
  readonly hasDelayLevel?: boolean;
  /**
   * True if the producer has requested a recall that no broker refused. A recall can take effect even without a
   * response.
   */
  readonly isRecalled?: boolean;
  /** When a broker confirmed the recall. */
  readonly recalledMs?: number;
  /** For a transactional message, what the producer has told the brokers, in order. */
  readonly decisions?: readonly ProducerDecision[];
  /** The time of the last decision. */
  readonly decidedMs?: number;
}

export type ProducerDecision = 'commit' | 'rollback' | 'unknown';

export interface QueuePosition {
  readonly topic: string;
  readonly queueId: number;
  readonly queueOffset: number;
}

/** A stored copy of a message. It can be in one of the broker's internal topics, such as a retry topic. */
export interface StoredCopy extends QueuePosition {
  readonly key: string;
  readonly reconsumeTimes: number;
  /** The topic to which the broker will move a copy that it holds back. */
  readonly heldFor?: string;
  /**
   * The checksums of the copy's body, tag, keys and properties, as in `TappedSend`. Absent if a consumer encoded this
   * copy for a retry.
   */
  readonly contents?: readonly number[];
}

export interface DeliveryDetails {
  readonly group: string;
  readonly broker: string;
  readonly physicalOffset: number;
  readonly atMs: number;
  /** The consumer had already repeated its request, so it has probably discarded this response. */
  readonly isLate?: boolean;
  /** When a broker accepted the message back for a retry. */
  sentBackMs?: number;
  /** For a POP consumer, whether it has acknowledged the message. */
  isAcknowledged?: boolean;
  /**
   * For a POP consumer, the periods for which it asked the broker to hide the message: one for the POP request, and one
   * for each change of invisible time that was not refused.
   */
  invisible?: readonly { readonly fromMs: number; readonly untilMs: number }[];
}

export type TappedDelivery = StoredCopy & DeliveryDetails;

/** How far a consumer group has come in one queue. */
export interface QueueProgress {
  /** The offset of the group's latest pull. */
  position: number;
  /** The offset that the group committed last. */
  committed: number | null;
  /** Each commit that changed the offset. */
  commits?: [atMs: number, offset: number][];
  /** The ranges of offsets past which the brokers' pull responses have moved the group. */
  readonly passed: [from: number, until: number][];
}

export interface Subscription {
  readonly group: string;
  readonly topic: string;
  readonly sinceMs: number;
  /** How many consumers each get every message. More than one only with broadcasting. */
  readonly receivers: number;
  readonly isOrderly: boolean;
  /**
   * True if the consumer's heartbeat declares a push consumer that does not broadcast. Such a consumer commits its
   * offsets to the brokers.
   */
  readonly isClusteredPush?: boolean;
  /** The keys of the messages that the subscription's filter rejects. */
  readonly filtered: ReadonlySet<string>;
}

export interface ProgramTraffic {
  readonly sends: readonly TappedSend[];
  readonly deliveries: readonly TappedDelivery[];
  readonly subscriptions: readonly Subscription[];
  /** The progress of each consumer group in each queue, keyed by `groupQueueName`. */
  readonly progress: ReadonlyMap<string, QueueProgress>;
  /** The delay of each of the brokers' delay levels. If absent, RocketMQ's defaults apply. */
  readonly delaysMs?: readonly number[];
}

export const retryPrefix = '%RETRY%';
export const deadLetterPrefix = '%DLQ%';

export function groupQueueName(group: string, { topic, queueId }: Omit<QueuePosition, 'queueOffset'>): string {
  return `${group} ${topic} ${queueId}`;
}

/** Whether the producer has no reason to repeat this send. */
export function isSendComplete({ outcome, isOneway }: TappedSend): boolean {
  return outcome === 'SEND_OK' || isOneway === true;
}

/** False for the topics that brokers, the Proxy and client libraries use for themselves. */
export function isApplicationTopic(topic: string): boolean {
  return !/^(?:%RETRY%|rmq_sys_|RMQ_SYS_|(?:TBW102|DefaultHeartBeatSyncerTopic|)$)/.test(topic);
}

/** Whether a copy has everything that was sent. Brokers may add properties. */
export function isCopyIntact({ contents }: Pick<StoredCopy, 'contents'>, send: TappedSend): boolean {
  return contents === undefined || (send.contents ?? []).every((checksum) => contents.includes(checksum));
}
