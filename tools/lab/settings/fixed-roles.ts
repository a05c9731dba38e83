import type { Release } from '../../../reference-impl/base/release.ts';
import type { Settings } from '../../base/input/settings-file.ts';

/**
 * Whether a fixed master acknowledges without waiting for a healthy slave. From 5.0 on, `inSyncReplicas` counts the
 * master itself.
 */
export function acknowledgesAlone({ brokerRole, inSyncReplicas = 1 }: Settings, release: Release): boolean {
  return brokerRole !== 'SYNC_MASTER' || (release === 'new' && Number(inSyncReplicas) < 2);
}
