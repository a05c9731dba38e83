import type { Random } from '../../../../reference-impl/base/random.ts';
import type { SendKind, TransactionDecision } from '../../judge/history/ledger.ts';
import type { DeliveryDelay } from '../sender.ts';
import type { WriteKind } from './write-kind.ts';

/** A kind of send. */
export interface SentMessage extends WriteKind {
  /** What the judge requires of these messages. Each send's row records it. */
  readonly judgedAs: SendKind;
  /** How a step sends it to a named broker. Without this, no step can. */
  readonly direct?: DirectSend;
}

export interface DirectSend {
  readonly properties?: Readonly<Record<string, string>>;
  readonly isBatch?: true;
  readonly delayLevel?: number;
  /** True if the step chooses when the message is due. */
  readonly hasTimer?: true;
  /** When a transaction is committed: right after the send, or only when a broker checks it. */
  readonly commits?: 'at once' | 'when asked';
}

/** A kind of send that the production workload includes, with a topic and a consumer group of its own. */
export interface WorkloadMessage extends SentMessage {
  readonly topic: string;
  readonly queues: number;
  /** The topic's `message.type` attribute. */
  readonly type: 'NORMAL' | 'FIFO' | 'DELAY' | 'TRANSACTION';
  /** Send requests per second, outside of bursts. */
  readonly perSecond: number;
  /** True if the messages arrive early or late when a clock jumps. */
  readonly dependsOnClock?: true;
  /** True if a message is not sent while the previous one still awaits its response. */
  readonly isSerial?: true;
  /**
   * Chooses the details of one send. Default: one plain message.
   * @param isBrief if true, it must choose nothing that a check would have to wait long for
   */
  draw?(random: Random, nowMs: number, isBrief: boolean): DrawnSend;
}

export interface DrawnSend {
  /** The number of messages. Several are sent as a batch. */
  readonly count: number;
  readonly bodyBytes?: number;
  readonly hold?: DeliveryDelay;
  readonly decision?: TransactionDecision;
  /** True if the producer sends no decision, so that the broker has to check the transaction. */
  readonly awaitsCheck?: boolean;
}
