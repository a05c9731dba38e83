import { keysAt } from '../../../../reference-impl/config/keys-at.ts';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import type { Role } from '../../../model/deployment/role.ts';

/**
 * The release as which to read the settings of a server that reports none, as standalone controllers do. The keys
 * narrow it down to a few releases. Of these, one that other servers run is preferred, and otherwise the oldest, from
 * which an upgrade changes the most.
 */
export function assumedRelease(role: Role, settings: ReadonlyMap<string, string>, ofOthers: readonly string[]): string {
  const distances = [...ofOthers, ...tabledReleases].map((release) => {
    const keys = keysAt(role, release);
    const unknown = [...settings.keys()].filter((key) => !keys.has(key));
    // A server reports only some of its configuration classes: a controller omits NettyClientConfig and JraftConfig.
    const reported = new Set(Array.from(settings.keys(), (key) => keys.get(key)?.configClass));
    const missing = [...keys.values()].filter(
      ({ key, configClass }) => reported.has(configClass) && !settings.has(key),
    );
    return { release, distance: keys.size === 0 ? Infinity : unknown.length + missing.length };
  });
  return distances.reduce((best, next) => (next.distance < best.distance ? next : best)).release;
}
