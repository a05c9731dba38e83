import { dirname } from 'node:path';
import type { Disk, DiskFile } from './disk.ts';
import { createSparseFile } from './file-io.ts';

const openFilesMax = 256;

/** An LRU cache of open files. */
export class OpenFileCache {
  readonly disk: Disk;
  /** The open files by path, with the least recently used file first. */
  readonly #files = new Map<string, DiskFile>();
  /** Directories whose new entries may not be durable yet. */
  readonly #unsyncedDirectories = new Set<string>();

  constructor(disk: Disk) {
    this.disk = disk;
  }

  /** Opens an existing file. The handle is valid only until the next call. */
  open(path: string): DiskFile {
    let file = this.#files.get(path);
    if (file === undefined) file = this.disk.open(path, 'r+');
    else this.#files.delete(path);
    return this.#remember(path, file);
  }

  /** Creates a sparse file of zeros. The handle is valid only until the next call. */
  create(path: string, size: number): DiskFile {
    this.close(path);
    this.markDirectoryUnsynced(dirname(path));
    return this.#remember(path, createSparseFile(this.disk, path, size));
  }

  /** Marks a directory as needing a sync, for example because a killed process may have created files in it. */
  markDirectoryUnsynced(directory: string): void {
    this.#unsyncedDirectories.add(directory);
  }

  takeUnsyncedDirectories(): string[] {
    const directories = [...this.#unsyncedDirectories];
    this.#unsyncedDirectories.clear();
    return directories;
  }

  syncDirectories(): void {
    for (const directory of this.takeUnsyncedDirectories()) this.disk.syncDirectory(directory);
  }

  close(path: string): void {
    const file = this.#files.get(path);
    if (file === undefined) return;
    this.#files.delete(path);
    file.close();
  }

  closeAll(): void {
    for (const path of this.#files.keys()) this.close(path);
  }

  #remember(path: string, file: DiskFile): DiskFile {
    this.#files.set(path, file);
    if (this.#files.size > openFilesMax) this.close(this.#files.keys().next().value!);
    return file;
  }
}
