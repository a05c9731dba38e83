import { unevaluatedKeyDefault } from '../../../../reference-impl/config/key-table.ts';
import { findKeyInRelease } from '../../../../reference-impl/config/keys-at.ts';
import type { Role } from '../../../model/deployment/role.ts';

/** Paths whose default is below the home directory in older releases, and elsewhere in newer ones. */
const movedKeys = ['storePathCommitLog', 'storePathEpochFile', 'controllerStorePath'];
const anyHome = { home: '', cores: 1, hostName: '', address: '', env: {} };

/**
 * Returns the path settings of a running server that may be defaults which change in an upgrade. A server reports
 * defaults and configured values alike, and does not report its home directory. So any path that ends like the default
 * may not be set in its file.
 */
export function possibleDefaults(
  role: Role,
  release: string,
  settings: ReadonlyMap<string, string>,
): Map<string, string> {
  const root = normalized(settings.get('storePathRootDir') ?? '');
  const isPossibleDefault = (key: string) => {
    const spec = findKeyInRelease(role, release, key)?.spec;
    const byDefault = spec === undefined ? undefined : unevaluatedKeyDefault(spec, release);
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
