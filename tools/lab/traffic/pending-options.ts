import type { BaseClientOptions } from '../../../reference-impl/client/operator.ts';

/** The options of all pending traffic, which sends messages that a broker holds back. */
export interface PendingOptions {
  readonly client: BaseClientOptions;
  readonly topic: string;
  /** Message keys are `<run>-<n>`. */
  readonly run: string;
  /** The seed for choosing each message's queue and outcome. */
  readonly seed: number;
  readonly perSecond: number;
  /** The file that receives one JSON line per step. */
  readonly file: string;
}

/** Short intervals, so that the lab's clients find a new master quickly. */
export const pendingIntervals = { pollNameServerInterval: 200, heartbeatBrokerInterval: 500, sendMsgTimeout: 3_000 };
