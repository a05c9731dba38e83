import path from 'node:path';
import type { Mount } from './platforms/workload.ts';

export interface PersistentLocation {
  readonly mount: Mount;
  /** The folder on the host, or its path below a volume's name; empty for an anonymous volume. */
  readonly source: string;
}

/** Where a container's folder is persisted; null if it is deleted with the container. */
export function persistentLocationOf(folder: string, mounts: readonly Mount[]): PersistentLocation | null {
  const mount = mountContaining(folder, mounts);
  if (mount === undefined || mount.kind === 'scratch') return null;
  const { source, target } = mount;
  return { mount, source: source === '' ? '' : path.posix.join(source, path.posix.relative(target, folder)) };
}

export function mountContaining(folder: string, mounts: readonly Mount[]): Mount | undefined {
  const above = mounts.filter(({ target }) => isPathWithin(folder, target));
  return above.toSorted((a, b) => b.target.length - a.target.length)[0];
}

export function isPathWithin(inner: string, outer: string): boolean {
  const innerPath = normalizedPath(inner);
  const folder = normalizedPath(outer);
  return innerPath === folder || innerPath.startsWith(folder === '/' ? '/' : `${folder}/`);
}

/**
 * Returns the canonical form of a path on a host or in a container: without `.`, `..`, repeated slashes or a trailing
 * slash.
 */
export function normalizedPath(written: string): string {
  return path.posix.normalize(written).replace(/(?<=.)\/$/, '');
}
