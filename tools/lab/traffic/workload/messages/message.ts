import type { Random } from '../../../../../reference-impl/base/random.ts';
import type { Settings } from '../../../../base/input/settings-file.ts';
import type { SendKind, TransactionDecision } from '../../../judge/history/ledger.ts';
import type { DeliveryDelay } from '../../sender.ts';

/** A kind of message in the production workload. It has a topic and a consumer group of its own. */
export interface WorkloadMessage {
  /** What the judge requires of these messages. Each send's row records it. */
  readonly judgedAs: SendKind;
  readonly topic: string;
  readonly queues: number;
  /** The topic's `message.type` attribute. */
  readonly type: 'NORMAL' | 'FIFO' | 'DELAY' | 'TRANSACTION';
  /** Send requests per second, outside of bursts. */
  readonly perSecond: number;
  readonly needsRelease5?: true;
  /** True if the messages arrive early or late when a clock jumps. */
  readonly dependsOnClock?: true;
  /** True if a message is not sent while the previous one still awaits its response. */
  readonly isSerial?: true;
  /**
   * Chooses the details of one send. Default: one plain message.
   * @param isBrief if true, it must choose nothing that a check would have to wait long for
   */
  draw?(random: Random, nowMs: number, isBrief: boolean): DrawnSend;
  /** Returns the broker's setting, as `key=value`, with which these messages cannot be used. */
  unusableWith?(broker: Settings): string | undefined;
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
