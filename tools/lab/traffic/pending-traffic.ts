import type { PendingHistory } from '../judge/invariants/pending.ts';

/** Repeats a request to the master at `address`. Throws if it is rejected or gets no response. */
export type RepeatableRequest = (address: string) => Promise<unknown>;

/** Traffic with messages that a broker holds back. */
export interface PendingTraffic extends AsyncDisposable {
  /** Stops sending. Messages that were already sent are still processed. */
  stopSending(): Promise<void>;
  /** The successful requests, oldest first. */
  readonly succeeded?: readonly RepeatableRequest[];
  readonly history: PendingHistory;
}
