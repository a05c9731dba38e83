import { listenHostFor } from '../../base/address.ts';
import type { Release } from '../../base/release.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import type { HaOptions } from '../../ha/types.ts';
import type { RoleDependencies } from './types.ts';

/**
 * Intervals in ms that are constants in Apache RocketMQ. All but the controller timeout are capped by a related
 * setting, so that a profile with short intervals shortens these too. With default settings they match Apache RocketMQ.
 */
export interface RoleIntervals {
  /** A slave's reconnect delay: 5 s as in `HAClient`, capped at `haSendHeartbeatInterval`. */
  readonly reconnectMs: number;
  /** The retry delay without a role: 5 s as in `ReplicasManager`, capped at `syncBrokerMetadataPeriod`. */
  readonly retryMs: number;
  /** The delay of the first SyncStateSet check after an election: 3 s, capped at `checkSyncStateSetPeriod`. */
  readonly firstCheckMs: number;
  /** The timeout for controller requests, as in `BrokerOuterAPI`. */
  readonly controllerTimeoutMs: number;
}

export function roleIntervals(config: BrokerConfig): RoleIntervals {
  return {
    reconnectMs: Math.min(5000, config.haSendHeartbeatInterval),
    retryMs: Math.min(5000, config.syncBrokerMetadataPeriod),
    firstCheckMs: Math.min(3000, config.checkSyncStateSetPeriod),
    controllerTimeoutMs: 3000,
  };
}

/** Release 4.9 has no `bindAddress` setting, and its slaves connect to brokerIP2. */
export function haBindAddress(release: Release, { bindAddress, brokerIP2 }: BrokerConfig): string {
  return release === 'new' ? bindAddress : listenHostFor(brokerIP2);
}

/** Builds the options of the HA service. Settings that can change at runtime are passed as getters. */
export function haOptions(dependencies: RoleDependencies, identifyMaster: HaOptions['identifyMaster']): HaOptions {
  const { config, addressBook, log, clock, disk, haNetwork: network } = dependencies;
  const current = config();
  return {
    log: log.child({ part: 'ha' }),
    clock,
    disk,
    network,
    addressBook,
    identifyMaster,
    bindAddress: haBindAddress(dependencies.release, current),
    haListenPort: current.haListenPort,
    get haSendHeartbeatInterval() {
      return config().haSendHeartbeatInterval;
    },
    get haHousekeepingInterval() {
      return config().haHousekeepingInterval;
    },
    get haTransferBatchSize() {
      return config().haTransferBatchSize;
    },
    get maxHaTransferByteInSecond() {
      const { haFlowControlEnable, maxHaTransferByteInSecond } = config();
      return haFlowControlEnable ? maxHaTransferByteInSecond : Infinity;
    },
    get haMaxTimeSlaveNotCatchup() {
      return config().haMaxTimeSlaveNotCatchup;
    },
    get allAckInSyncStateSet() {
      return config().allAckInSyncStateSet;
    },
    syncFromLastFile: current.syncFromLastFile,
    asyncLearner: current.asyncLearner,
    storePathEpochFile: current.storePathEpochFile,
    reconnectMs: roleIntervals(current).reconnectMs,
  };
}
