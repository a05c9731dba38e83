import { basename, dirname, join } from 'node:path';
import type { Disk } from '../../base/disk.ts';
import type { Log } from '../../base/log.ts';
import { IndexFile } from './index-file.ts';

/** Converts a Java hash code to an index hash: its absolute value, or 0 for `Integer.MIN_VALUE`. */
export function indexKeyHash(javaHash: number): number {
  return javaHash === -2147483648 ? 0 : Math.abs(javaHash);
}

export interface KeyIndexOptions {
  readonly log: Log;
  readonly storePathRootDir: string;
  readonly maxHashSlotNum: number;
  readonly maxIndexNum: number;
}

/** A snapshot of the key index: the name and header of its last file. */
export interface KeyIndexSnapshot {
  readonly name: string;
  /** The header, hex-encoded. */
  readonly header: string;
}

/** The key index: a sequence of files named <root>/index/<creation time>. */
export class KeyIndex {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #options: KeyIndexOptions;
  readonly #files: IndexFile[] = [];
  /** Files that became full since the last `write`. */
  readonly #sealed: string[] = [];
  #hasNewNames = false;

  constructor(disk: Disk, options: KeyIndexOptions) {
    this.#disk = disk;
    this.#directory = join(options.storePathRootDir, 'index');
    this.#options = options;
  }

  load(): void {
    const { log, maxHashSlotNum, maxIndexNum } = this.#options;
    const size = IndexFile.size(maxHashSlotNum, maxIndexNum);
    for (const name of this.#names()) {
      const path = join(this.#directory, name);
      const found = this.#disk.size(path);
      // An empty file is left over from a crash during its creation.
      if (found === 0) {
        this.#disk.remove(path);
        continue;
      }
      // Skip a file whose size does not match the settings. Apache RocketMQ also starts with such a file, and finds no
      // keys in it.
      if (found !== size) {
        log.warn({ path, found, size }, 'not laid out for maxHashSlotNum and maxIndexNum: no key is looked for in it');
        continue;
      }
      this.#files.push(IndexFile.open(this.#disk, path, maxHashSlotNum, maxIndexNum));
    }
  }

  /** After a crash, drops the entries of messages from `offset` on, so that they are indexed again. */
  truncateTo(offset: number): void {
    while (this.#files.length > 0 && !this.#files.at(-1)!.truncateTo(offset)) {
      const last = this.#files.pop()!;
      last.close();
      this.#disk.remove(last.path);
    }
  }

  /** Commit log offset of the last indexed message, or -1 if there is none. */
  get endPhyOffset(): number {
    return this.#files.at(-1)?.endPhyOffset ?? -1;
  }

  get fileBytes(): number {
    return this.#files.length * IndexFile.size(this.#options.maxHashSlotNum, this.#options.maxIndexNum);
  }

  get endTimestamp(): number {
    return this.#files.at(-1)?.endTimestamp ?? 0;
  }

  /**
   * Adds an index entry for one key of a message.
   * @param javaHash the Java hash code of `topic#key`
   */
  put(javaHash: number, phyOffset: number, storeTimestamp: number): void {
    this.#writable(storeTimestamp).put(indexKeyHash(javaHash), phyOffset, storeTimestamp);
  }

  /** Visits the commit log offsets that may match, newest first, until `visit` returns false. */
  search(javaHash: number, beginMs: number, endMs: number, visit: (phyOffset: number) => boolean): void {
    const keyHash = indexKeyHash(javaHash);
    for (let i = this.#files.length - 1; i >= 0; i--) {
      const file = this.#files[i]!;
      if (file.overlaps(beginMs, endMs) && !file.search(keyHash, beginMs, endMs, visit)) return;
    }
  }

  /** Allows messages from `offset` on to be indexed again after a log truncation. */
  reindexFrom(offset: number): void {
    this.#files.at(-1)?.reindexFrom(offset);
  }

  /**
   * Deletes the files whose messages all lie before `offset`, the new start of the commit log. The last file is kept.
   */
  forgetBefore(offset: number): void {
    while (this.#files.length > 1 && this.#files[0]!.endPhyOffset < offset) {
      const [first] = this.#files;
      this.#disk.remove(first!.path);
      this.#files.shift();
      first!.close();
    }
  }

  /** Writes pending changes and returns the files that need a sync. Throws I/O errors. */
  write(): string[] {
    const last = this.#files.at(-1);
    if (last === undefined) return [];
    last.write();
    return [...this.#sealed.splice(0), last.path];
  }

  /** Returns the directories that need a sync because they have new entries. */
  takeUnsyncedDirectories(): string[] {
    if (!this.#hasNewNames) return [];
    this.#hasNewNames = false;
    return [this.#directory, dirname(this.#directory)];
  }

  /** Takes a snapshot for `rewind`. Returns null if the index has no files. */
  snapshot(): KeyIndexSnapshot | null {
    const last = this.#files.at(-1);
    return last === undefined ? null : { name: basename(last.path), header: last.snapshot().toString('hex') };
  }

  /** Restores the index to the snapshot `mark` and deletes newer files. */
  rewind(mark: KeyIndexSnapshot | null): void {
    for (const name of this.#names()) {
      if (mark === null || name > mark.name) this.#disk.remove(join(this.#directory, name));
    }
    this.load();
    if (mark !== null) this.#files.at(-1)!.rewind(Buffer.from(mark.header, 'hex'));
  }

  deleteAll(): void {
    this.close();
    this.#disk.remove(this.#directory);
  }

  close(): void {
    for (const file of this.#files) file.close();
    this.#files.length = 0;
  }

  #names(): string[] {
    return this.#disk
      .list(this.#directory)
      .map(({ name }) => name)
      .sort();
  }

  #writable(nowMs: number): IndexFile {
    const last = this.#files.at(-1);
    if (last !== undefined && !last.isFull) return last;
    if (last !== undefined) {
      last.seal();
      this.#sealed.push(last.path);
    }
    this.#disk.makeDirectory(this.#directory);
    const { maxHashSlotNum, maxIndexNum } = this.#options;
    const file = IndexFile.create(this.#disk, this.#nextPath(nowMs), maxHashSlotNum, maxIndexNum, last);
    this.#files.push(file);
    this.#hasNewNames = true;
    return file;
  }

  /**
   * Returns the path for a new index file, which is named after the local time. The names define the order of the
   * files, so the name is increased if necessary to sort after the last file.
   */
  #nextPath(nowMs: number): string {
    const stamp = stampOf(new Date(nowMs));
    const last = this.#files.at(-1)?.path;
    const lastStamp = last === undefined ? '' : basename(last);
    return join(this.#directory, stamp > lastStamp ? stamp : String(BigInt(lastStamp) + 1n));
  }
}

/** Formats a date as yyyyMMddHHmmssSSS in local time. */
function stampOf(date: Date): string {
  const two = (value: number) => String(value).padStart(2, '0');
  return (
    String(date.getFullYear()).padStart(4, '0') +
    two(date.getMonth() + 1) +
    two(date.getDate()) +
    two(date.getHours()) +
    two(date.getMinutes()) +
    two(date.getSeconds()) +
    String(date.getMilliseconds()).padStart(3, '0')
  );
}
