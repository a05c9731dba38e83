import { tabledReleases } from '../../../reference-impl/config/keys/tabled-releases.ts';
import { isOffline } from '../../base/offline.ts';
import { resolveUserPath } from '../../base/paths/user-folder.ts';
import { isArchive, unpackDistribution } from './built-distribution.ts';
import { isInstalled } from './apache-installation.ts';
import { listedReleases } from '../../model/known-issues/apache-releases.ts';
import { javaHome, requireJava } from './java.ts';
import { latestRelease } from './latest-release.ts';
import { requireMaven } from './maven.ts';
import { findRegistry } from './registry.ts';
import { parseTarget, splitTargetList } from './targets.ts';
import { unknownTargetError } from './unknown-target.ts';

const latest = 'apache:latest';
const noRelease = 'there is no such release';

/**
 * Resolves a target list: `apache:latest` becomes a version, and archives become unpacked folders. Throws `SetupError`
 * early if an item is not a valid target or release, or needs a missing Java or Maven.
 */
export async function resolveTargets(list: string): Promise<string> {
  const items = await Promise.all(splitTargetList(list).map(unpack));
  for (const item of items) if (item !== latest) parseTarget(item);
  const resolvedItems: string[] = [];
  for (const item of items) resolvedItems.push(await resolveTargetItem(item));
  return resolvedItems.join(',');
}

/**
 * Like `resolveTargets`, for targets that will only be referred to by name and never started. If Switchlab knows all of
 * the releases, neither Java nor Maven is needed.
 */
export async function resolveNamedTargets(list: string): Promise<string> {
  const items = splitTargetList(list);
  const known = new Set([...listedReleases(), ...tabledReleases].map((version) => `apache:${version}`));
  return items.every((item) => known.has(item)) ? items.join(',') : await resolveTargets(list);
}

async function unpack(item: string): Promise<string> {
  if (!item.startsWith('dist:') || !isArchive(item)) return item;
  return `dist:${await unpackDistribution(resolveUserPath(item.slice('dist:'.length)))}`;
}

async function resolveTargetItem(item: string): Promise<string> {
  if (item === latest) {
    await requireJava();
    if (!isOffline()) await requireMaven();
    return `apache:${await latestRelease()}`;
  }
  const [{ name, release }] = parseTarget(item);
  if (item.startsWith('dist:')) await javaHome();
  if (!item.startsWith('apache:')) return item;
  await requireJava();
  const version = name.slice('apache:'.length);
  if (await isInstalled(version, release)) return item;
  const isListed = listedReleases().includes(version);
  if (isOffline()) {
    if (isListed) return item;
    throw unknownTargetError(item, noRelease);
  }
  await requireMaven();
  // Query the registry even for a listed release, so that child processes need not.
  const registry = await findRegistry();
  if (isListed || registry === null || registry.releases.includes(version)) return item;
  throw unknownTargetError(item, noRelease, registry.releases);
}
