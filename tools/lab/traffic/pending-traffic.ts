import type { Violation } from '../check/ledger.ts';
import type { TimedDelivery } from '../check/timers.ts';

/** Repeats a request to the master at `address`. Throws if it is rejected or gets no response. */
export type RepeatableRequest = (address: string) => Promise<unknown>;

/**
 * Traffic with messages that a broker holds back, and the checks of their outcomes. `log` is everything that the master
 * returns for the topic.
 */
export interface PendingTraffic extends AsyncDisposable {
  /** Stops sending. Messages that were already sent are still processed. */
  stopSending(): Promise<void>;
  /** The successful requests, oldest first. */
  readonly succeeded?: readonly RepeatableRequest[];
  /** The keys of messages that have no final outcome yet. */
  waiting(log: readonly TimedDelivery[]): readonly string[];
  violations(log: readonly TimedDelivery[]): readonly Violation[];
}
