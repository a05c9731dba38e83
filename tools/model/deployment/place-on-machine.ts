import path from 'node:path';
import type { Mount } from './platforms/workload.ts';

/** Where a folder of a container is outside of it. */
export interface Kept {
  readonly mount: Mount;
  /** Folder on the machine, or below the name of a volume; empty where the volume has none. */
  readonly source: string;
}

/** Null when a folder of a container goes with it. */
export function placeOnMachine(folder: string, mounts: readonly Mount[]): Kept | null {
  const mount = mountAbove(folder, mounts);
  if (mount === undefined || mount.kind === 'scratch') return null;
  const { source, target } = mount;
  return { mount, source: source === '' ? '' : path.posix.join(source, path.posix.relative(target, folder)) };
}

/** The innermost mount that has a folder. */
export function mountAbove(folder: string, mounts: readonly Mount[]): Mount | undefined {
  const above = mounts.filter(({ target }) => isBelow(folder, target));
  return above.toSorted((a, b) => b.target.length - a.target.length)[0];
}

export function isBelow(inner: string, outer: string): boolean {
  const folder = path.posix.normalize(outer).replace(/\/$/, '');
  return inner === folder || inner.startsWith(`${folder}/`);
}
