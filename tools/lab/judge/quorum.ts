// What a group's settings require before a message is acknowledged, or a master elected.
import { type Settings, isSettingTrue } from '../../base/input/settings-file.ts';

/**
 * Returns the least number of replicas, the master included, that have a message when it is acknowledged.
 * @param size the number of replicas in the group
 */
export function copiesRequired(settings: Settings, size: number): number {
  const { brokerRole, inSyncReplicas = 1, minInSyncReplicas = 1 } = settings;
  if (isSettingTrue(settings.enableDLegerCommitLog)) return Math.floor(size / 2) + 1;
  // With `allAckInSyncStateSet`, the SyncStateSet decides, and it may have shrunk to the master alone.
  if (isSettingTrue(settings.allAckInSyncStateSet) && !isFixed(settings)) return 1;
  if (isFixed(settings) && brokerRole !== 'SYNC_MASTER') return 1;
  return Number(
    isFixed(settings) && isSettingTrue(settings.enableAutoInSyncReplicas) ? minInSyncReplicas : inSyncReplicas,
  );
}

/**
 * Returns how many replicas must be healthy for a master to acknowledge messages. With `SYNC_MASTER`, release 4 always
 * waits for a slave.
 */
export function replicasNeeded(settings: Settings, size: number): number {
  const { brokerRole, inSyncReplicas = 1, minInSyncReplicas = 1 } = settings;
  const ofFixed = isFixed(settings) && brokerRole === 'SYNC_MASTER' ? Math.max(2, Number(inSyncReplicas)) : 1;
  return Math.max(copiesRequired(settings, size), Number(minInSyncReplicas), ofFixed);
}

export function allowsUncleanElections(controllers: readonly Settings[]): boolean {
  return controllers.some(({ enableElectUncleanMaster }) => isSettingTrue(enableElectUncleanMaster));
}

function isFixed({ brokerRole, enableControllerMode }: Settings): boolean {
  return brokerRole !== undefined && !isSettingTrue(enableControllerMode);
}
