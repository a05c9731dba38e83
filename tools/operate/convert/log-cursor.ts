import { closeSync, openSync, readSync } from 'node:fs';
import { dataViewOf } from '../../../reference-impl/base/bytes.ts';
import { segmentEndResult, blankMarkerBytes, incompleteRecordResult } from '../../../reference-impl/message/record.ts';
import { type RecordFraming, plainFraming } from '../../../reference-impl/store/commit-log/framing.ts';
import { EntryFraming } from './entry-framing.ts';

export interface DLedgerLogFile {
  readonly path: string;
  readonly startOffset: number;
  /** True if the file holds bare records, and false if each is wrapped in a DLedger entry. */
  readonly isPlain: boolean;
}

const windowBytes = 256 * 1024;
/** The largest plausible frame. A larger size field means corruption. */
const frameBytesMax = 128 * 1048576;
const entryFraming = new EntryFraming();
/**
 * The buffers of closed cursors, kept for reuse. Otherwise dozens of them would accumulate before the garbage collector
 * frees them.
 */
const spareWindows: Buffer[] = [];
const noBytes = Buffer.alloc(0);

/**
 * Reads a log record by record through a single buffer. After `next` returns true, the record is the `size` bytes at
 * `at` in `bytes`. They are valid, and may be modified, until the next call.
 */
export class LogCursor {
  bytes = spareWindows.pop() ?? Buffer.allocUnsafeSlow(windowBytes);
  view = dataViewOf(this.bytes);
  /** The record's position in `bytes`. Its entry header, if any, directly precedes it. */
  at = 0;
  /** The record's size in bytes; 0 for a DLedger entry without a record. */
  size = 0;
  /** The frame's offset in the log. */
  position = 0;
  file: DLedgerLogFile | null = null;
  readonly #files: readonly DLedgerLogFile[];
  readonly #fileBytes: number;
  #fd = -1;
  #fileNumber = -1;
  #framing: RecordFraming = plainFraming;
  /** The file position of the buffer's first byte. */
  #windowStart = 0;
  #windowLength = 0;
  #nextAt = 0;

  /** @param files in ascending order, each `fileBytes` long */
  constructor(files: readonly DLedgerLogFile[], fileBytes: number) {
    this.#files = files;
    this.#fileBytes = fileBytes;
  }

  seek(position: number): void {
    const number = this.#files.findIndex(({ startOffset }) => position < startOffset + this.#fileBytes);
    if (!this.#open(number === -1 ? this.#files.length : number)) return;
    this.#windowStart = Math.max(0, position - this.file!.startOffset);
  }

  /**
   * Advances to the next frame. Returns false at the end of the log or at invalid bytes; `position` is then the offset
   * at which reading stopped.
   */
  next(): boolean {
    if (this.#fileNumber === -1 && !this.#open(0)) return false;
    for (;;) {
      const at = this.#nextAt;
      const available = this.#windowLength - at;
      const size = this.#framing.frameSizeAt(this.view, at, available);
      this.position = this.file!.startOffset + this.#windowStart + at;
      if (size > 0) {
        const { prefixBytes } = this.#framing;
        this.at = at + prefixBytes;
        this.size = size - prefixBytes;
        this.#nextAt = at + size;
        return true;
      }
      if (size === segmentEndResult || this.#windowStart + at + blankMarkerBytes > this.#fileBytes) {
        if (!this.#open(this.#fileNumber + 1)) return false;
      } else if (size !== incompleteRecordResult || !this.#fill(at, available)) return false;
    }
  }

  /** Whether `next` returned false because it passed the last file. */
  get isBehindLast(): boolean {
    return this.#fileNumber === this.#files.length;
  }

  close(): void {
    this.#closeFile();
    if (this.bytes.length === windowBytes) spareWindows.push(this.bytes);
    this.bytes = noBytes;
  }

  #closeFile(): void {
    if (this.#fd !== -1) closeSync(this.#fd);
    this.#fd = -1;
  }

  #open(number: number): boolean {
    this.#closeFile();
    this.#fileNumber = number;
    const file = this.#files[number];
    if (file === undefined) return false;
    this.file = file;
    this.#framing = file.isPlain ? plainFraming : entryFraming;
    this.#fd = openSync(file.path, 'r');
    this.#windowStart = 0;
    this.#windowLength = 0;
    this.#nextAt = 0;
    return true;
  }

  /** Refills the buffer from the frame at `at`. Returns false if the file has no more than the `available` bytes. */
  #fill(at: number, available: number): boolean {
    const start = this.#windowStart + at;
    const needed =
      available < this.#framing.headBytes ? this.#framing.headBytes : this.#framing.frameBytesAt(this.view, at);
    if (needed > frameBytesMax || start + needed > this.#fileBytes) return false;
    if (needed > this.bytes.length) {
      this.bytes = Buffer.allocUnsafeSlow(needed);
      this.view = dataViewOf(this.bytes);
    }
    this.#windowStart = start;
    this.#nextAt = 0;
    this.#windowLength = readSync(this.#fd, this.bytes, 0, this.bytes.length, start);
    return this.#windowLength > available;
  }
}
