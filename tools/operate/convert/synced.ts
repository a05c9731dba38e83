import { copyFileSync } from 'node:fs';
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

/** Syncs all files and folders below `folder`. When running as root, also sets their owner. */
export async function syncAndChownTree(
  folder: string,
  owner: { readonly uid: number; readonly gid: number },
): Promise<void> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = [folder, ...entries.map((entry) => path.join(entry.parentPath, entry.name))];
  const isRoot = process.getuid?.() === 0;
  const finish = async (name: string) => {
    const file = await open(name, 'r');
    try {
      if (isRoot) await file.chown(owner.uid, owner.gid);
      await file.sync();
    } finally {
      await file.close();
    }
  };
  await pMap(paths, finish, { concurrency: syncConcurrency });
}
