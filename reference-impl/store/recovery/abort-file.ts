import { join } from 'node:path';
import type { Disk } from '../../base/disk.ts';
import type { Release } from '../../base/release.ts';
import { writeFully } from '../../base/file-io.ts';

// The file <root>/abort exists while the store is open, so finding it at startup means that the last process crashed.
// Release 4.9 leaves it empty. Release 5 writes its process id in decimal and also leaves an empty abort.bak.

export function wasAborted(disk: Disk, rootDir: string): boolean {
  return disk.exists(join(rootDir, 'abort'));
}

/** Creates the abort file durably, so that even a power failure leads to crash recovery. */
export function createAbortFile(disk: Disk, rootDir: string, release: Release): void {
  const file = disk.open(join(rootDir, 'abort'), 'w');
  const text = Buffer.from(release === 'new' ? String(process.pid) : '');
  writeFully(file, text, 0, text.length, 0);
  file.sync();
  file.close();
  if (release === 'new') disk.writeText(join(rootDir, 'abort.bak'), '');
  disk.syncDirectory(rootDir);
}

export function removeAbortFile(disk: Disk, rootDir: string): void {
  disk.remove(join(rootDir, 'abort'));
}
