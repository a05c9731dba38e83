import { copyFileSync, type Dirent } from 'node:fs';
import { open, readdir } from 'node:fs/promises';
import path from 'node:path';
import pMap from 'p-map';
import { systemDisk } from '../../../reference-impl/base/disk.ts';

const syncConcurrency = 32;

export function fsyncPath(file: string): void {
  const opened = systemDisk.open(file, 'r');
  opened.sync();
  opened.close();
}

/** Copies a file and syncs the copy, so that the source may be deleted afterwards. */
export function copyDurably(from: string, to: string): void {
  copyFileSync(from, to);
  fsyncPath(to);
}

/**
 * Sets the mode of all files and folders below `folder`, and syncs them. When running as root, also sets their owner.
 * @param modeOf receives a path within `folder`, and returns undefined to keep its mode
 */
export async function finishTree(
  folder: string,
  owner: { readonly uid: number; readonly gid: number },
  modeOf: (name: string, isFolder: boolean) => number | undefined,
): Promise<void> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const finish = async (entry: Dirent) => {
    const name = path.join(entry.parentPath, entry.name);
    const mode = modeOf(path.relative(folder, name), entry.isDirectory());
    await using file = await open(name, 'r');
    if (isRoot()) await file.chown(owner.uid, owner.gid);
    if (mode !== undefined) await file.chmod(mode);
    await file.sync();
  };
  await pMap(entries, finish, { concurrency: syncConcurrency });
  fsyncPath(folder);
}

export const isRoot = (): boolean => process.getuid?.() === 0;
