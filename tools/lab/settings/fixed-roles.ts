import type { Release } from '../../../reference-impl/base/release.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import type { TopologyGroup } from './topology-nodes.ts';

/** The role of the first replica of a group with fixed roles. */
export function fixedMasterRole({ config, configs }: TopologyGroup): string {
  return { ...config, ...configs?.[0] }.brokerRole === 'SYNC_MASTER' ? 'SYNC_MASTER' : 'ASYNC_MASTER';
}

/**
 * Whether a fixed master acknowledges without waiting for a healthy slave. From 5.0 on, `inSyncReplicas` counts the
 * master itself.
 */
export function acknowledgesAlone({ brokerRole, inSyncReplicas = 1 }: Settings, release: Release): boolean {
  return brokerRole !== 'SYNC_MASTER' || (release === 'new' && Number(inSyncReplicas) < 2);
}
