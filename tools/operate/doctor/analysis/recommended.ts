// The configuration that docs/concepts.md recommends for controller mode. It is the layout whose measured failovers did best.
import type { ConfFile } from '../../../model/deployment/conf-file.ts';

export const recommendedReplicas = 2;

export const recommendedSettings = {
  allAckInSyncStateSet: 'true',
  timerEnableRetryUntilSuccess: 'true',
  minInSyncReplicas: '1',
  flushDiskType: 'ASYNC_FLUSH',
} as const;

/** @param replicas the replicas of one group that can be in sync */
export function isRecommended(replicas: readonly ConfFile[]): boolean {
  const hasSettings = (file: ConfFile) =>
    Object.entries(recommendedSettings).every(
      ([key, value]) => file.keys.has(key) && (value === 'true' ? file.flag(key) : file.text(key).trim() === value),
    );
  return replicas.length === recommendedReplicas && replicas.every(hasSettings);
}
