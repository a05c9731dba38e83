import type { ConfFile } from './conf-file.ts';
import { inControllerMode } from './deployment.ts';
import { inDLedgerMode } from './dledger-groups.ts';

interface Acknowledgements {
  /** The number of replicas, including the master, that a send waits for while all are in sync. */
  readonly awaited: number;
  /** The number of replicas that must be running for a send to succeed. */
  readonly needed: number;
}

/**
 * Returns how many replicas this broker waits for, and how many it needs, as the master of a group of `size` replicas.
 */
export function replicaAckRequirements(broker: ConfFile, size: number): Acknowledgements {
  if (inDLedgerMode(broker)) return exactly(Math.floor(size / 2) + 1);
  if (!inControllerMode(broker) && broker.text('brokerRole') !== 'SYNC_MASTER') return exactly(1);
  if (broker.release === 'old') return exactly(2);
  const awaited = broker.number('inSyncReplicas');
  const minimum = broker.number('minInSyncReplicas');
  if (inControllerMode(broker))
    return broker.flag('allAckInSyncStateSet')
      ? { awaited: size, needed: minimum }
      : { awaited, needed: Math.max(awaited, minimum) };
  const adapts = broker.flag('enableSlaveActingMaster') && broker.flag('enableAutoInSyncReplicas');
  return { awaited, needed: adapts ? minimum : awaited };
}

const exactly = (count: number): Acknowledgements => ({ awaited: count, needed: count });
