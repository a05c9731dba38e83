import {
  closeSync,
  copyFileSync,
  existsSync,
  fchmodSync,
  fdatasync,
  fsyncSync,
  ftruncateSync,
  linkSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { systemBootId } from './boot-id.ts';
import { type FolderLock, lockFolder } from './folder-lock.ts';

/** An open file. Positions and lengths are in bytes. All methods throw on I/O errors. */
export interface DiskFile {
  /** Reads up to `length` bytes into `bytes` at `from`. Returns the count, which is 0 at the end of the file. */
  read(bytes: Uint8Array, from: number, length: number, position: number): number;
  /** Writes up to `length` bytes from `bytes` at `from`, without syncing. Returns the count written. */
  write(bytes: Uint8Array, from: number, length: number, position: number): number;
  /** Truncates or extends the file. Added bytes are sparse zeros. */
  resize(size: number): void;
  /** Makes the content durable, off the event loop. */
  datasync(done: (error: Error | null) => void): void;
  /** Makes the content durable before it returns. */
  sync(): void;
  /** Closes the file. A `datasync` in progress still completes. */
  close(): void;
}

/** An injectable file system, so that tests can replace it. All methods throw on I/O errors. */
export interface Disk {
  open(path: string, mode: 'r' | 'r+' | 'w' | 'w+'): DiskFile;
  exists(path: string): boolean;
  size(path: string): number;
  /** When a file was last written, ms since the epoch. */
  modifiedMs(path: string): number;
  /** Usage of the path's file system in percent, rounded up. Only space available to this user counts as free. */
  usedPercent(path: string): number;
  /** Size of the path's file system, in bytes. */
  totalBytes(path: string): number;
  /** Lists a directory in no particular order. A missing directory is empty. */
  list(directory: string): readonly { readonly name: string; readonly isDirectory: boolean }[];
  readText(path: string): string;
  writeText(path: string, text: string | Uint8Array): void;
  /** Creates an empty file with the permissions of `like`, or mode 0600 if `like` does not exist. */
  createSecret(path: string, like: string): void;
  /** Creates a hard link, replacing `to`. Copies the file if the file system has no hard links. */
  link(from: string, to: string): void;
  /** Creates a directory and its parents, like `mkdir -p`. */
  makeDirectory(path: string): void;
  /** Renames atomically, replacing `to`. */
  rename(from: string, to: string): void;
  remove(path: string): void;
  /** Makes a directory's entries durable. */
  syncDirectory(path: string): void;
  /** A value that changes whenever unflushed data may have been lost, and stays the same if only a process ends. */
  bootId(): string;
  /** Locks a folder against other processes. Throws STORE_LOCKED if it is already locked. */
  lock(folder: string): Promise<FolderLock>;
}

class SystemFile implements DiskFile {
  readonly #fd: number;
  /** Number of `datasync` calls in progress. Closing waits for them, since the descriptor could be reused. */
  #syncing = 0;
  #closed = false;

  constructor(fd: number) {
    this.#fd = fd;
  }

  read(bytes: Uint8Array, from: number, length: number, position: number): number {
    return readSync(this.#fd, bytes, from, length, position);
  }

  write(bytes: Uint8Array, from: number, length: number, position: number): number {
    return writeSync(this.#fd, bytes, from, length, position);
  }

  resize(size: number): void {
    ftruncateSync(this.#fd, size);
  }

  datasync(done: (error: Error | null) => void): void {
    this.#syncing++;
    fdatasync(this.#fd, (error) => {
      this.#syncing--;
      if (this.#closed) this.close();
      done(error);
    });
  }

  sync(): void {
    fsyncSync(this.#fd);
  }

  close(): void {
    this.#closed = true;
    if (this.#syncing === 0) closeSync(this.#fd);
  }
}

export const systemDisk: Disk = {
  open: (path, mode) => new SystemFile(openSync(path, mode)),
  exists: existsSync,
  size: (path) => statSync(path).size,
  modifiedMs: (path) => statSync(path).mtimeMs,
  usedPercent(path) {
    const { blocks, bfree, bavail } = statfsSync(path);
    const used = blocks - bfree;
    return Math.ceil((100 * used) / (used + bavail));
  },
  totalBytes(path) {
    const { blocks, bsize } = statfsSync(path);
    return blocks * bsize;
  },
  list(directory) {
    if (!existsSync(directory)) return [];
    return readdirSync(directory, { withFileTypes: true }).map((entry) => ({
      name: entry.name,
      isDirectory: entry.isDirectory(),
    }));
  },
  readText: (path) => readFileSync(path, 'utf8'),
  writeText: (path, text) => writeFileSync(path, text),
  createSecret(path, like) {
    const { mode } = statSync(like, { throwIfNoEntry: false }) ?? { mode: 0o600 };
    const fd = openSync(path, 'w', 0o600);
    try {
      fchmodSync(fd, mode & 0o777);
    } finally {
      closeSync(fd);
    }
  },
  link(from, to) {
    rmSync(to, { force: true });
    try {
      linkSync(from, to);
    } catch {
      copyFileSync(from, to); // Some file systems have no hard links.
    }
  },
  makeDirectory: (path) => void mkdirSync(path, { recursive: true }),
  rename: renameSync,
  remove: (path) => rmSync(path, { recursive: true, force: true }),
  syncDirectory(path) {
    const fd = openSync(path, 'r');
    try {
      fsyncSync(fd);
    } finally {
      closeSync(fd);
    }
  },
  bootId: systemBootId,
  lock: lockFolder,
};
