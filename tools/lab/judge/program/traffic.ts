// The record of what passed between a program and the brokers. The commit logs cannot tell whose fault a loss is: an
// isolated master also stores and delivers messages that it never acknowledges, and truncates them later.
import type { SendAttempt } from '../history/ledger.ts';

export type SendResponse = Pick<
  SendAttempt,
  'answeredMs' | 'outcome' | 'code' | 'remark' | 'queueId' | 'queueOffset' | 'offsetMsgId'
>;

/** Candidates for the id by which a program's JSON lines refer to a message. */
export interface Named {
  /** Its keys, and its body if that is short. */
  readonly names: readonly string[];
  /** The strings and numbers of a JSON body, by path. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** One message of a send request. Its outcome is `unknown` until the broker responds. */
export interface TappedSend extends SendResponse, Named {
  /** The lab's name of the message. A client's retries have the same key. */
  readonly key: string;
  readonly topic: string;
  readonly tags?: string;
  readonly bodyCrc?: number;
  readonly keysCrc?: number;
  /** The checksums of its body, tag, keys and each of the program's properties. */
  readonly contents?: readonly number[];
  readonly broker: string;
  readonly sentMs: number;
  readonly isOneway?: boolean;
  /** The lab sent it, for `--feed`. */
  readonly isFed?: boolean;
  /** For a delayed or timer message, the earliest time of delivery. */
  readonly dueMs?: number;
  readonly hasDelayLevel?: boolean;
  /** The producer has asked for a recall that no broker refused. It can take effect without a response. */
  readonly isRecalled?: boolean;
  /** When a broker confirmed the recall. */
  readonly recalledMs?: number;
  /** For a transactional message, what the producer has told the brokers, in order. */
  readonly decisions?: readonly Decision[];
  /** The time of the last decision. */
  readonly decidedMs?: number;
}

export type Decision = 'commit' | 'rollback' | 'unknown';

export interface Place {
  readonly topic: string;
  readonly queueId: number;
  readonly queueOffset: number;
}

/** A stored copy of a message. Its topic can be one of a broker's own, such as a retry topic. */
export interface Copy extends Place {
  readonly key: string;
  readonly reconsumeTimes: number;
  /** The topic to which the broker will move a copy that it holds back. */
  readonly heldFor?: string;
  /** As in `TappedSend`. Absent if a consumer encoded this copy, for a retry. */
  readonly contents?: readonly number[];
}

export interface DeliveryFacts {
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
   * For a POP consumer, how long it asked the broker to hide the message: with the POP, and with each change that was
   * not refused.
   */
  invisible?: readonly { readonly fromMs: number; readonly untilMs: number }[];
}

export type TappedDelivery = Copy & DeliveryFacts;

/** How far a consumer group has come in one queue. */
export interface QueueProgress {
  /** The offset of its latest pull. */
  position: number;
  /** The offset of its latest commit. */
  committed: number | null;
  /** Each commit that changed the offset. */
  commits?: [atMs: number, offset: number][];
  /** The offsets over which the brokers' responses have moved it. */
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
   * Its heartbeat declares a push consumer that does not broadcast. Such a consumer commits its offsets to the brokers.
   */
  readonly isClusteredPush?: boolean;
  /** The keys of the messages that its filter rejects. */
  readonly filtered: ReadonlySet<string>;
}

export interface Traffic {
  readonly sends: readonly TappedSend[];
  readonly deliveries: readonly TappedDelivery[];
  readonly subscriptions: readonly Subscription[];
  /** By `queueName`. */
  readonly progress: ReadonlyMap<string, QueueProgress>;
  /** The brokers' delay levels. By default, RocketMQ's. */
  readonly delaysMs?: readonly number[];
}

export const retryPrefix = '%RETRY%';
export const deadLetterPrefix = '%DLQ%';

export function queueName(group: string, { topic, queueId }: Omit<Place, 'queueOffset'>): string {
  return `${group} ${topic} ${queueId}`;
}

/** Whether the producer has no reason to repeat this send. */
export function isComplete({ outcome, isOneway }: TappedSend): boolean {
  return outcome === 'SEND_OK' || isOneway === true;
}

/** False for the topics that brokers, the Proxy and client libraries use for themselves. */
export function isApplicationTopic(topic: string): boolean {
  return !/^(?:%RETRY%|rmq_sys_|RMQ_SYS_|(?:TBW102|DefaultHeartBeatSyncerTopic|)$)/.test(topic);
}

/** Whether a copy has everything that was sent. Brokers may add properties. */
export function isIntact({ contents }: Pick<Copy, 'contents'>, send: TappedSend): boolean {
  return contents === undefined || (send.contents ?? []).every((checksum) => contents.includes(checksum));
}
