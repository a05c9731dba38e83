import type { Clock } from '../base/clock.ts';
import type { Release } from '../base/release.ts';
import type { LiveConfig } from '../config/live.ts';
import type { NamesrvConfig } from '../config/namesrv.ts';
import type { KvConfig } from './kv-config.ts';
import type { MinBrokerIdChange, RouteTable } from './route-table.ts';
import type { BrokerUnregistration } from './unregistration.ts';

export interface NamesrvContext {
  readonly release: Release;
  readonly table: RouteTable;
  readonly kv: KvConfig;
  readonly config: LiveConfig<NamesrvConfig>;
  readonly clock: Clock;
  readonly startedMs: number;
  /**
   * Unregisters brokers, immediately in release 4.9 and in the next batch in release 5. Returns false if the queue is
   * full.
   */
  leave(leaving: readonly BrokerUnregistration[]): boolean;
  /** Notifies a group's brokers of its new smallest broker id, if `notifyMinBrokerIdChanged` is set. */
  notifyMinBrokerIdChange(change: MinBrokerIdChange): void;
}
