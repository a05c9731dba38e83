import type { Release } from '../../../reference-impl/base/release.ts';
import { startBackgroundPop } from './background-pop.ts';
import { startBackgroundRetries } from './background-retries.ts';
import { startBackgroundTimers } from './background-timers.ts';
import { startBackgroundTransactions } from './background-transactions.ts';
import type { PendingOptions } from './pending-options.ts';
import type { PendingTraffic } from './pending-traffic.ts';

type Kind = (options: PendingOptions) => PendingTraffic | Promise<PendingTraffic>;

const since4: Readonly<Record<string, Kind>> = {
  Transactions: startBackgroundTransactions,
  Retries: startBackgroundRetries,
};
const since5: Readonly<Record<string, Kind>> = { Timers: startBackgroundTimers, Pop: startBackgroundPop };

export function pendingKinds(release: Release): Readonly<Record<string, Kind>> {
  return release === 'old' ? since4 : { ...since4, ...since5 };
}
