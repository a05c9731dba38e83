import type { ConfFile } from './conf-file.ts';
import { type ConfiguredGroup, inControllerMode } from './deployment.ts';

export function hasFixedRole(broker: ConfFile): boolean {
  return !inControllerMode(broker) && !broker.flag('enableDLegerCommitLog');
}

export function isFixedSlave(broker: ConfFile): boolean {
  return hasFixedRole(broker) && broker.text('brokerRole') === 'SLAVE';
}

export function isFixedMaster(broker: ConfFile): boolean {
  return hasFixedRole(broker) && broker.text('brokerRole') !== 'SLAVE';
}

export function slavesWithoutMaster(groups: readonly ConfiguredGroup[]): ConfFile[] {
  const mastered = new Set(groups.filter(({ replicas }) => !replicas.every(isFixedSlave)).map(({ name }) => name));
  return groups.flatMap(({ name, replicas }) => (mastered.has(name) ? [] : replicas));
}
