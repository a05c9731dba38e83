import { dirname } from 'node:path';
import type { Disk } from './disk.ts';
import { writeFully } from './file-io.ts';

/**
 * Atomically and durably replaces the content of `path`. After a power failure the file has the old or the new content,
 * and always the new content once this call has returned.
 * @param backsUp keep the old content as `<path>.bak`
 * @param isSecret keep the old file's permissions (0600 for a new file). The folder must already exist.
 */
export function replaceFileDurably(
  disk: Disk,
  path: string,
  text: string | Buffer,
  { backsUp = false, isSecret = false } = {},
): void {
  const bytes = Buffer.from(text);
  if (isSecret) disk.createSecret(`${path}.tmp`, path);
  else makeFolderDurably(disk, dirname(path));
  const file = disk.open(`${path}.tmp`, 'w');
  try {
    writeFully(file, bytes, 0, bytes.length, 0);
    file.sync();
  } finally {
    file.close();
  }
  if (backsUp && disk.exists(path)) disk.link(path, `${path}.bak`);
  disk.rename(`${path}.tmp`, path);
  disk.syncDirectory(dirname(path));
}

/** Creates a folder and its parents, syncing each new directory entry so that it survives a power failure. */
export function makeFolderDurably(disk: Disk, path: string): void {
  if (disk.exists(path)) return;
  const parent = dirname(path);
  makeFolderDurably(disk, parent);
  disk.makeDirectory(path);
  disk.syncDirectory(parent);
}
