import type { Disk, DiskFile } from './disk.ts';

export function createSparseFile(disk: Disk, path: string, size: number): DiskFile {
  const file = disk.open(path, 'w+');
  try {
    file.resize(size);
  } catch (thrown) {
    file.close();
    throw thrown;
  }
  return file;
}

/** Writes all of `bytes[from, to)` at `position`, continuing after short writes. Throws on I/O errors. */
export function writeFully(file: DiskFile, bytes: Uint8Array, from: number, to: number, position: number): void {
  let done = from;
  while (done < to) done += file.write(bytes, done, to - done, position + done - from);
}

/** Reads into `bytes[from, to)` from `position`; returns the bytes read, fewer only at the end of the file. */
export function readFully(file: DiskFile, bytes: Uint8Array, from: number, to: number, position: number): number {
  let done = from;
  while (done < to) {
    const count = file.read(bytes, done, to - done, position + done - from);
    if (count === 0) break;
    done += count;
  }
  return done - from;
}

const zeros = new Uint8Array(65536);

/**
 * Zeroes stale data in `[from, to)`, so that a later recovery cannot mistake it for records. Files are filled
 * sequentially, so the scan stops after `zerosEnough` consecutive zero bytes.
 * @returns whether there was any stale data
 */
export function zeroStaleData(file: DiskFile, from: number, to: number, zerosEnough: number): boolean {
  const bytes = Buffer.allocUnsafe(zeros.length);
  let end = from;
  for (let at = from; at < to && at - end < zerosEnough; at += bytes.length) {
    const count = readFully(file, bytes, 0, Math.min(bytes.length, to - at), at);
    if (!bytes.subarray(0, count).equals(zeros.subarray(0, count))) end = at + count;
  }
  // Zero backwards, so that a crash cannot leave stale data hidden after a run of zeros.
  for (let left = end; left > from; left -= zeros.length) {
    const at = Math.max(from, left - zeros.length);
    writeFully(file, zeros, 0, left - at, at);
  }
  return end > from;
}

export function datasync(file: DiskFile): Promise<void> {
  return new Promise((resolve, reject) => {
    file.datasync((error) => (error === null ? resolve() : reject(error)));
  });
}
