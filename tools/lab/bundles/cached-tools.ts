import { globSync, statSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { realPath } from '../../base/paths/real-path.ts';
import { emptyOwned } from '../machine/ownership.ts';
import { bundler, canBundle } from './bundler.ts';
import { cacheOfThisUser, holdBundle, nameForSources, storeBundle } from './cache.ts';

const compileCacheBytesMax = 300 * 2 ** 20;

/**
 * Returns the folder with the bundle of the current sources, and builds it if there is none. Returns null if the
 * sources must run instead.
 */
export async function cachedTools(): Promise<string | null> {
  if (!canBundle()) return null;
  const name = nameForSources(['tools', 'steps', 'reference-impl', 'matrix', 'configs/profiles', 'configs/topologies']);
  const folder = path.join(cacheOfThisUser('tools'), name);
  if (holdBundle(folder)) return folder;
  try {
    // Imported only now, because the builder's libraries take longer to load than many a command.
    const { bundleTools } = await import('./tools.ts');
    storeBundle(folder, await bundleTools(realPath(folder), projectRoot));
    limitCompileCache();
    return folder;
  } catch {
    // A full disk or a broken file must stop only the commands that it concerns, and Node reports it to those.
    return null;
  } finally {
    await bundler().stop();
  }
}

/** Node never evicts from its compile cache, to which every bundle adds its files. */
function limitCompileCache(): void {
  const cache = path.join(projectRoot, '.cache/compile');
  const files = globSync('*/*', { cwd: cache }).map((name) => path.join(cache, name));
  const sizes = files.map((file) => statSync(file, { throwIfNoEntry: false })?.size ?? 0);
  if (sizes.reduce((sum, size) => sum + size, 0) > compileCacheBytesMax) emptyOwned(cache, 'private', []);
}
