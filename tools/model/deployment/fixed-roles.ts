import type { ConfFile } from './conf-file.ts';
import { type ConfiguredGroup, inControllerMode } from './deployment.ts';

/** Whether the broker's role comes from its file instead of an election. */
export function hasFixedRole(broker: ConfFile): boolean {
  return !inControllerMode(broker) && !broker.flag('enableDLegerCommitLog');
}

export function isFixedSlave(broker: ConfFile): boolean {
  return hasFixedRole(broker) && broker.text('brokerRole') === 'SLAVE';
}

export function isFixedMaster(broker: ConfFile): boolean {
  return hasFixedRole(broker) && broker.text('brokerRole') !== 'SLAVE';
}

/** Fixed-role slaves whose `brokerName` has no master in any cluster. */
export function slavesWithoutMaster(groups: readonly ConfiguredGroup[]): ConfFile[] {
  const mastered = new Set(groups.filter(({ replicas }) => !replicas.every(isFixedSlave)).map(({ name }) => name));
  return groups.flatMap(({ name, replicas }) => (mastered.has(name) ? [] : replicas));
}
