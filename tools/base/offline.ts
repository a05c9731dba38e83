/**
 * Whether downloads are forbidden by `--offline`, which child processes inherit as `SWITCHLAB_OFFLINE`. Caches and
 * installed programs are still used.
 */
export function isOffline(): boolean {
  return !['', '0', 'false'].includes((process.env.SWITCHLAB_OFFLINE ?? '').toLowerCase());
}
