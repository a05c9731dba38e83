import { major } from 'semver';
import { SetupError } from '../../base/errors.ts';
import { isOffline } from '../../base/offline.ts';
import { installApache, isInstalled, whyPartIsMissing } from './apache-installation.ts';
import { listedReleases } from '../../model/known-issues/apache-releases.ts';
import { findRegistry } from './registry.ts';

let latest: Promise<string> | null = null;

/**
 * Fetches the newest release that is completely available. If Maven does not respond, uses the newest cached release.
 * Prints the choice and any newer incomplete releases. Throws `SetupError` if there is none.
 */
export function latestRelease(): Promise<string> {
  latest ??= findLatestRelease();
  return latest;
}

async function findLatestRelease(): Promise<string> {
  const registry = await findRegistry();
  const releases = (registry?.releases ?? listedReleases()).filter((version) => major(version) >= 5);
  if (registry === null) {
    for (const version of releases)
      if (await isInstalled(version, 'new'))
        return announceRelease(version, ' Maven was not queried or did not respond.');
    if (isOffline()) throw new SetupError(`Cannot resolve apache:latest: ${whyPartIsMissing()}`);
  }
  const passedOver: string[] = [];
  for (const version of releases) {
    const { missing } = await installApache(version, 'new');
    const newer = `Newer, but incomplete in the repository that \`mvn\` uses: ${passedOver.join(', ')}.`;
    if (missing.length === 0) return announceRelease(version, passedOver.length === 0 ? '' : ` ${newer}`);
    passedOver.push(version);
  }
  throw new SetupError(`Cannot resolve apache:latest: ${whyPartIsMissing()}`);
}

function announceRelease(version: string, more: string): string {
  console.error(`apache:latest is ${version}.${more}`);
  return version;
}
