import { keysInRelease } from '../../../../reference-impl/config/keys-at.ts';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import type { Role } from '../../../model/deployment/role.ts';

/**
 * Guesses the release of a server that does not report it, such as a standalone controller. The keys that the server
 * reports narrow the choice to a few releases. Among these, a release that other servers run is preferred. Otherwise
 * the oldest is chosen, because an upgrade from it changes the most.
 */
export function assumedRelease(role: Role, settings: ReadonlyMap<string, string>, ofOthers: readonly string[]): string {
  const distances = [...ofOthers, ...tabledReleases].map((release) => {
    const keys = keysInRelease(role, release);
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
