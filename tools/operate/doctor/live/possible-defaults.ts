import { defaultAt } from '../../../../reference-impl/config/key-table.ts';
import { keyAt } from '../../../../reference-impl/config/keys-at.ts';
import type { Role } from '../../../model/deployment/role.ts';

/** Paths whose default is below the home directory in older releases, and elsewhere in newer ones. */
const movedKeys = ['storePathCommitLog', 'storePathEpochFile', 'controllerStorePath'];
const anyHome = { home: '', cores: 1, hostName: '', address: '', env: {} };

/**
 * Settings of a running server that may be defaults which an upgrade moves. A server reports defaults and configured
 * values alike, and does not report its home directory, so any path that ends like the default may be missing from its
 * file.
 */
export function possibleDefaults(
  role: Role,
  release: string,
  settings: ReadonlyMap<string, string>,
): Map<string, string> {
  const root = normalized(settings.get('storePathRootDir') ?? '');
  const isPossibleDefault = (key: string) => {
    const spec = keyAt(role, release, key)?.spec;
    const byDefault = spec === undefined ? undefined : defaultAt(spec, release);
    if (typeof byDefault !== 'function') return false;
    const suffix = String(byDefault(anyHome));
    const value = normalized(settings.get(key) ?? '');
    // A path directly below the store root does not move: newer releases use it too.
    return value.endsWith(suffix) && value !== `${root}${suffix.slice(suffix.lastIndexOf('/'))}`;
  };
  return new Map(movedKeys.filter(isPossibleDefault).map((key) => [key, settings.get(key)!]));
}

function normalized(path: string): string {
  return path.replaceAll('\\', '/').replace(/\/+$/, '');
}
