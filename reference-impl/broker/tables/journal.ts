// config/tables.journal, which Apache's broker ignores. Each line is a JSON object with any of these fields:
//   "changes"     changed entries, see table.ts
//   "files"       {"<table>":"<fingerprint>"}: a content that this broker gave, or is about to give, the table's file
//   "logOffset"   the tables reflect every change in the commit log before this offset
import { crc32 } from 'node:zlib';
import type { Disk, DiskFile } from '../../base/disk.ts';
import { replaceFileDurably } from '../../base/durable-file.ts';
import { errorText } from '../../base/errors.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { datasync, writeFully } from '../../base/file-io.ts';
import type { Log } from '../../base/log.ts';
import type { TableChanges } from './table.ts';

export interface JournalLine {
  readonly changes?: TableChanges;
  readonly files?: Readonly<Record<string, string>>;
  readonly logOffset?: number;
}

export function fingerprint(text: string): string {
  return `${text.length}-${crc32(text)}`;
}

/** The file that makes a change durable without a rewrite of its table. I/O errors are logged, and reported as false. */
export class TableJournal {
  readonly #path: string;
  readonly #disk: Disk;
  readonly #log: Log;
  #file: DiskFile | null = null;
  #bytes = 0;
  #syncing = Promise.resolve(true);
  /** The sync that follows the running one, and serves everybody who asks meanwhile. */
  #nextSync: Promise<boolean> | null = null;

  constructor(path: string, disk: Disk, log: Log) {
    this.#path = path;
    this.#disk = disk;
    this.#log = log;
  }

  /** Whether lines can be appended, which needs a successful `begin`. */
  get isOpen(): boolean {
    return this.#file !== null;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Reads the lines that the previous process left, up to any damage from a power failure. */
  read(): JournalLine[] {
    if (!this.#disk.exists(this.#path)) return [];
    const lines: JournalLine[] = [];
    try {
      for (const text of this.#disk.readText(this.#path).split('\n').slice(0, -1)) {
        lines.push({ ...(parseFastjson(text) as JournalLine) });
      }
    } catch (thrown) {
      this.#log.warn({ path: this.#path, reason: errorText(thrown) }, 'the journal of the tables ends early');
    }
    return lines;
  }

  /** Durably replaces the journal with one line. */
  begin(first: JournalLine): void {
    const bytes = encode(first);
    this.close();
    try {
      replaceFileDurably(this.#disk, this.#path, bytes);
      this.#file = this.#disk.open(this.#path, 'r+');
      this.#bytes = bytes.length;
    } catch (thrown) {
      this.#report(thrown);
    }
  }

  append(line: JournalLine): boolean {
    if (this.#file === null) return false;
    const bytes = encode(line);
    try {
      writeFully(this.#file, bytes, 0, bytes.length, this.#bytes);
      this.#bytes += bytes.length;
      return true;
    } catch (thrown) {
      this.#report(thrown);
      // No later line may claim that the journal is complete.
      this.close();
      return false;
    }
  }

  /** Resolves to true once the lines appended so far are durable. */
  sync(): Promise<boolean> {
    this.#nextSync ??= this.#syncing = this.#syncing.then(() => this.#syncFile());
    return this.#nextSync;
  }

  close(): void {
    this.#file?.close();
    this.#file = null;
  }

  async #syncFile(): Promise<boolean> {
    const file = this.#file;
    this.#nextSync = null;
    if (file === null) return false;
    try {
      await datasync(file);
      return true;
    } catch (thrown) {
      this.#report(thrown);
      // A later sync could succeed although these lines are lost, so the journal must begin again.
      if (this.#file === file) this.close();
      return false;
    }
  }

  #report(thrown: unknown): void {
    this.#log.error({ path: this.#path, reason: errorText(thrown) }, 'the journal of the tables was not written');
  }
}

function encode(line: JournalLine): Buffer {
  return Buffer.from(`${writeFastjson(line)}\n`);
}
