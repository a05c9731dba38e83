import { join } from 'node:path';
import type { Disk, DiskFile } from '../../../base/disk.ts';
import { makeFolderDurably, replaceFileDurably } from '../../../base/durable-file.ts';
import { encodeLogRecord } from './log-records.ts';
import { encodeManifest } from './manifest.ts';
import { formatFileNumber, readRocksDbFolder } from './read-folder.ts';
import { encodeWriteBatch } from './write-batch.ts';

/** The log is compacted once it exceeds both this size in bytes and twice its initial size. */
const compactionThresholdBytes = 1_048_576;

/**
 * A small RocksDB database of strings, held in memory. It reads a folder that Apache RocketMQ wrote, and writes a
 * folder that Apache RocketMQ can open: a MANIFEST without SST files, and a log with all entries. The caller must hold
 * the store's lock.
 */
export class RocksDbFolder {
  readonly #path: string;
  readonly #disk: Disk;
  readonly #values: Map<string, string>;
  /** The sequence number of the last entry written. */
  #sequence: number;
  #log: DiskFile;
  #logSize = 0;
  #logSizeMax = 0;

  /**
   * Opens the database in the folder `path`, and creates the folder if it is missing. Throws STORE_CORRUPT and I/O
   * errors.
   */
  constructor(path: string, disk: Disk) {
    this.#path = path;
    this.#disk = disk;
    makeFolderDurably(disk, path);
    const { values, sequence } = readRocksDbFolder(disk, path);
    this.#values = new Map(values);
    this.#sequence = sequence;
    this.#log = this.#beginLog();
  }

  get(key: string): string | undefined {
    return this.#values.get(key);
  }

  /** All entries in RocksDB's order: bytewise by key. */
  entries(): [key: string, value: string][] {
    return [...this.#values].sort(([a], [b]) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
  }

  /** Applies the changes atomically and durably. A null value deletes its key. */
  write(changes: ReadonlyMap<string, string | null>): void {
    if (this.#logSize > this.#logSizeMax) {
      const former = this.#log;
      this.#log = this.#beginLog();
      former.close();
    }
    const record = encodeLogRecord(encodeWriteBatch(this.#sequence + 1, changes), this.#logSize);
    writeDurably(this.#log, record, this.#logSize);
    this.#logSize += record.length;
    this.#sequence += changes.size;
    for (const [key, value] of changes) {
      if (value === null) this.#values.delete(key);
      else this.#values.set(key, value);
    }
  }

  close(): void {
    this.#log.close();
  }

  /** Compacts all entries into a new log. After a power failure, either the old files or the new ones are valid. */
  #beginLog(): DiskFile {
    const former = this.#disk.list(this.#path).map(({ name }) => name);
    const number = 1 + Math.max(0, ...former.map((name) => Number(/\d{6,}/.exec(name)?.[0] ?? 0)));
    const logPath = join(this.#path, `${formatFileNumber(number)}.log`);
    const manifest = `MANIFEST-${formatFileNumber(number + 1)}`;
    const record = encodeLogRecord(encodeWriteBatch(this.#sequence + 1, this.#values), 0);
    const log = this.#disk.open(logPath, 'w');
    try {
      writeDurably(log, record, 0);
      this.#writeFile(manifest, encodeManifest(number, number + 2, this.#sequence));
      replaceFileDurably(this.#disk, join(this.#path, 'CURRENT'), `${manifest}\n`);
    } catch (thrown) {
      log.close();
      this.#disk.remove(logPath); // Otherwise it would be replayed after the old log.
      throw thrown;
    }
    for (const name of former) {
      if (/^MANIFEST-|\.(?:log|sst)$/.test(name)) this.#disk.remove(join(this.#path, name));
    }
    this.#sequence += this.#values.size;
    this.#logSize = record.length;
    this.#logSizeMax = Math.max(compactionThresholdBytes, 2 * record.length);
    return log;
  }

  #writeFile(name: string, bytes: Buffer): void {
    const file = this.#disk.open(join(this.#path, name), 'w');
    try {
      writeDurably(file, bytes, 0);
    } finally {
      file.close();
    }
  }
}

function writeDurably(file: DiskFile, bytes: Buffer, position: number): void {
  for (let done = 0; done < bytes.length;) {
    done += file.write(bytes, done, bytes.length - done, position + done);
  }
  file.sync();
}
