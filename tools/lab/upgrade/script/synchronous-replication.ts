// The settings that make a master wait for a slave differ between releases and modes:
//   fixed roles, 4.x    brokerRole=SYNC_MASTER
//   fixed roles, 5.x    brokerRole=SYNC_MASTER and inSyncReplicas=2
//   DLedger             none: a majority always acknowledges
//   controller mode     allAckInSyncStateSet=true, or inSyncReplicas=2; brokerRole has no effect
import { satisfies } from 'semver';
import { type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';
import { isSettingTrue, type Settings } from '../../../base/input/settings-file.ts';
import type { Target } from '../../targets/target.ts';
import { roleModeOf } from '../../cluster/cluster-server.ts';

interface GroupSettings {
  readonly replicas: readonly Settings[];
  readonly target: Target;
}

/** Whether every possible master of a group waits for another replica before it acknowledges a message. */
export function isSynchronous({ replicas, target }: GroupSettings): boolean {
  const masters = possibleMasters(replicas);
  return replicas.length > 1 && masters.length > 0 && masters.every((config) => waitsForSlave(config, target));
}

export function possibleMasters(replicas: readonly Settings[]): Settings[] {
  return electable(replicas).filter(
    (config) => roleModeOf(config) !== 'fixed' || configuredBrokerRole(config) !== 'SLAVE',
  );
}

export function waitsForSlave(config: Settings, target: Pick<Target, 'release'>): boolean {
  if (adaptsToSlaves(config, target) && Number(config.inSyncReplicas) > 1) return true;
  if (roleModeOf(config) !== 'elected') return replicasNeeded(config, target, 2) > 1;
  return isSettingTrue(config.allAckInSyncStateSet) || Number(config.inSyncReplicas) > 1;
}

/**
 * How many replicas must run for a master with this configuration to acknowledge a message.
 * @param size number of replicas in the group
 */
export function replicasNeeded(config: Settings, { release }: Pick<Target, 'release'>, size: number): number {
  const count = (key: string) => Number(config[key]) || 1;
  switch (roleModeOf(config)) {
    case 'dledger':
      return majorityOf(size);
    case 'elected':
      return Math.max(
        count('minInSyncReplicas'),
        isSettingTrue(config.allAckInSyncStateSet) ? 1 : count('inSyncReplicas'),
      );
    default:
      if (configuredBrokerRole(config) !== 'SYNC_MASTER') return 1;
      if (release === 'old') return 2;
      return count(adaptsToSlaves(config, { release }) ? 'minInSyncReplicas' : 'inSyncReplicas');
  }
}

/**
 * The minimum number of replicas that have a message when it is acknowledged. In controller mode, `minInSyncReplicas`
 * counts the members of the SyncStateSet, and only `allAckInSyncStateSet` makes the master wait for them
 * (CommitLog#asyncPutMessage).
 */
export function copiesGuaranteed(config: Settings, target: Pick<Target, 'release'>, size: number): number {
  if (roleModeOf(config) !== 'elected') return replicasNeeded(config, target, size);
  return Number(isSettingTrue(config.allAckInSyncStateSet) ? config.minInSyncReplicas : config.inSyncReplicas) || 1;
}

/**
 * The settings that keep a synchronous group synchronous in its new mode and release. Empty for an asynchronous group.
 * The caller omits keys that a broker already sets.
 * @param before the group before the upgrade, or the group that it replaces
 */
export function synchronousSettings(before: GroupSettings, after: GroupSettings): Settings {
  const size = electable(after.replicas).length;
  if (!isSynchronous(before) || after.replicas.length < 2 || after.target.release === 'old') return {};
  const oldMode = roleModeOf(before.replicas[0]!);
  const newMode = roleModeOf(after.replicas[0]!);
  if (newMode === 'dledger') return {};
  if (newMode === 'fixed')
    return before.target.release === 'old' ? { inSyncReplicas: 2, totalReplicas: after.replicas.length } : {};
  // A group that is already in controller mode, or that disables the setting explicitly, keeps its acknowledgement
  // mode.
  const waitsForAll = ({ allAckInSyncStateSet = oldMode !== 'elected' }: Settings) =>
    isSettingTrue(allAckInSyncStateSet);
  if (!electable(after.replicas).some(waitsForAll)) return {};
  if (oldMode === 'elected' && !electable(after.replicas).every(waitsForAll)) return {};
  // With a minimum of 2, a pair accepts no writes after a failover, so that choice is left to the user.
  const minimum =
    size < 3
      ? 1
      : Math.max(oldMode === 'dledger' ? majorityOf(size) : 1, requiredMinInSyncReplicas(after.target)?.replicas ?? 1);
  return { allAckInSyncStateSet: true, ...(minimum > 1 ? { minInSyncReplicas: minimum } : {}) };
}

/**
 * Returns those of the given replication settings with which a group in controller mode still accepts writes after a
 * failover.
 */
export function failoverTolerantSettings(
  { allAckInSyncStateSet, minInSyncReplicas }: Settings,
  replicas: readonly Settings[],
): Settings {
  const size = electable(replicas).length;
  if (size < 2 || replicas.some((config) => roleModeOf(config) !== 'elected')) return {};
  return {
    ...(allAckInSyncStateSet !== undefined && { allAckInSyncStateSet }),
    ...(minInSyncReplicas !== undefined && size > Number(minInSyncReplicas) && { minInSyncReplicas }),
  };
}

/**
 * Returns the `minInSyncReplicas` that a release needs in order not to lose messages despite `allAckInSyncStateSet`,
 * with the known issue that is the reason. Returns null if it needs none.
 */
export function requiredMinInSyncReplicas({
  rocketmq,
}: Target): { readonly replicas: number; readonly issue: KnownIssue } | null {
  if (rocketmq === null) return null;
  const issue = knownIssues().find(
    ({ harm, hits, affected, avoid }) =>
      harm === 'lost' &&
      hits.modes.includes('controller') &&
      avoid?.settings?.minInSyncReplicas !== undefined &&
      satisfies(rocketmq, affected),
  );
  return issue === undefined ? null : { replicas: Number(issue.avoid!.settings!.minInSyncReplicas), issue };
}

/**
 * Whether a master waits only for its in-sync slaves, down to `minInSyncReplicas` brokers (CommitLog#calcNeedAckNums).
 */
function adaptsToSlaves(config: Settings, { release }: Pick<Target, 'release'>): boolean {
  const isSyncMaster =
    release === 'new' && roleModeOf(config) === 'fixed' && configuredBrokerRole(config) === 'SYNC_MASTER';
  return (
    isSyncMaster && isSettingTrue(config.enableSlaveActingMaster) && isSettingTrue(config.enableAutoInSyncReplicas)
  );
}

/** Returns the replicas that are not learners. Learners neither become master nor count for an acknowledgement. */
function electable(replicas: readonly Settings[]): Settings[] {
  return replicas.filter(({ asyncLearner }) => !isSettingTrue(asyncLearner));
}

export function configuredBrokerRole({ brokerRole = 'ASYNC_MASTER' }: Settings): string {
  return String(brokerRole).trim();
}

function majorityOf(size: number): number {
  return Math.floor(size / 2) + 1;
}
