import { readdirSync } from 'node:fs';
import { major } from 'semver';
import { cacheFolder } from '../machine/folders.ts';
import { isInstalled } from './apache-installation.ts';
import { listedReleases, sortNewestFirst } from '../../model/known-issues/apache-releases.ts';
import { unavailablePartsOfLastRegistry } from './unavailable-parts.ts';

/** Every listed or cached release, newest first, with the status that is known without network access. */
export async function locallyKnownReleases(): Promise<{ readonly version: string; readonly about: string }[]> {
  const cached = readdirSync(await cacheFolder('releases')).filter((name) => /^\d+\.\d+\.\d+$/.test(name));
  const refusals = await unavailablePartsOfLastRegistry();
  const versions = sortNewestFirst([...new Set([...listedReleases(), ...cached])]);
  return await Promise.all(
    versions.map(async (version) => {
      const refused = refusals.get(version) ?? [];
      const isWhole = await isInstalled(version, major(version) >= 5 ? 'new' : 'old');
      const state = isWhole
        ? ', in the cache'
        : refused.length === 0
          ? ''
          : `; not in your Maven repository: ${refused.join(', ')}`;
      return { version, about: `Apache RocketMQ${state}` };
    }),
  );
}
