// What a group's settings require before a message is acknowledged, or a master elected.
import { type Settings, isOn } from '../../base/input/settings-file.ts';

/**
 * The least number of replicas, the master included, that have a message when it is acknowledged.
 * @param size of the group
 */
export function copiesRequired(settings: Settings, size: number): number {
  const { brokerRole, inSyncReplicas = 1, minInSyncReplicas = 1 } = settings;
  if (isOn(settings.enableDLegerCommitLog)) return Math.floor(size / 2) + 1;
  // The SyncStateSet decides then, and may have shrunk to the master.
  if (isOn(settings.allAckInSyncStateSet) && !isFixed(settings)) return 1;
  if (isFixed(settings) && brokerRole !== 'SYNC_MASTER') return 1;
  return Number(isFixed(settings) && isOn(settings.enableAutoInSyncReplicas) ? minInSyncReplicas : inSyncReplicas);
}

/**
 * The number of healthy replicas with which a master acknowledges messages. Release 4 always waits for a slave with
 * `SYNC_MASTER`.
 */
export function replicasNeeded(settings: Settings, size: number): number {
  const { brokerRole, inSyncReplicas = 1, minInSyncReplicas = 1 } = settings;
  const ofFixed = isFixed(settings) && brokerRole === 'SYNC_MASTER' ? Math.max(2, Number(inSyncReplicas)) : 1;
  return Math.max(copiesRequired(settings, size), Number(minInSyncReplicas), ofFixed);
}

export function allowsUncleanElections(controllers: readonly Settings[]): boolean {
  return controllers.some(({ enableElectUncleanMaster }) => isOn(enableElectUncleanMaster));
}

/** Older histories saved neither key. */
function isFixed({ brokerRole, enableControllerMode }: Settings): boolean {
  return brokerRole !== undefined && !isOn(enableControllerMode);
}
