import { assert } from '../../base/assert.ts';
import { dataViewOf } from '../../base/bytes.ts';
import { readFully } from '../../base/file-io.ts';
import type { Segment, SegmentedLog } from '../../base/segments.ts';
import { storeTimestampOf } from '../../message/record.ts';
import type { Arena, LogWindow } from './arena.ts';
import { allocateWindowBuffer, ReadAheadCache } from './read-ahead.ts';

const scanWindowSize = 1048576;

/** Read access to the written part of a commit log: recent bytes come from the arena, and older ones from the files. */
export class WrittenLog {
  endOffset: number;
  readonly #segments: SegmentedLog;
  readonly #arena: Arena;
  readonly #readAhead = new ReadAheadCache();
  readonly #scratch = Buffer.alloc(128);
  readonly #scratchView = dataViewOf(this.#scratch);

  constructor(segments: SegmentedLog, arena: Arena, endOffset: number) {
    this.#segments = segments;
    this.#arena = arena;
    this.endOffset = endOffset;
  }

  /** Handles a truncation or reset of the log to `offset`, and invalidates cached data. */
  cut(offset: number): void {
    this.endOffset = offset;
    this.#readAhead.clear();
  }

  /** Returns an immutable view of `size` written bytes at `offset`, or null if they are not all available. */
  read(offset: number, size: number): Buffer | null {
    if (offset < this.#startOffset || offset + size > this.endOffset) return null;
    const chunk = this.#arena.at(offset);
    if (chunk !== null && offset + size <= chunk.endOffset) {
      chunk.lent = true;
      const at = offset - chunk.startOffset;
      return chunk.bytes.subarray(at, at + size);
    }
    const bytes = this.#segments.read(offset, size);
    return bytes.length === size ? bytes : null;
  }

  /**
   * Returns an immutable view of up to `bytesMax` written bytes from `offset`, within one segment, or null if there are
   * none.
   */
  readRaw(offset: number, bytesMax: number): Buffer | null {
    if (offset < this.#startOffset || offset >= this.endOffset) return null;
    const end = Math.min(offset + bytesMax, this.#segmentAt(offset).endOffset, this.endOffset);
    const chunkEnd = this.#arena.at(offset)?.endOffset ?? end;
    return this.read(offset, Math.min(end, chunkEnd) - offset);
  }

  /**
   * Marks the start of a new read. The buffers of windows that earlier readers did not ask to keep may then be reused.
   * See `isKept` in `windowForRead`.
   */
  beginRead(): void {
    this.#readAhead.begin();
  }

  /**
   * Returns a window that contains the record at `offset`, for a reader that continues with nearby records.
   * @param isKept whether the window must stay valid; otherwise the next `beginRead` or `append` may overwrite it
   */
  windowForRead(offset: number, size: number, isKept: boolean): LogWindow | null {
    if (offset < this.#startOffset || offset + size > this.endOffset) return null;
    const chunk = this.#arena.at(offset);
    if (chunk === null || offset + size > chunk.endOffset) {
      return this.#readAhead.holding(offset, size, isKept) ?? this.#readOn(offset, size, isKept);
    }
    chunk.lent ||= isKept;
    return chunk;
  }

  /** Returns a temporary window from `offset` for a scan, with at least `sizeMin` bytes if the segment has them. */
  windowForScan(offset: number, sizeMin: number): LogWindow | null {
    if (offset < this.#startOffset || offset >= this.endOffset) return null;
    const chunk = this.#arena.at(offset);
    if (chunk !== null && offset + sizeMin <= chunk.endOffset) return chunk;
    return this.#diskWindow(offset, offset + Math.max(sizeMin, scanWindowSize));
  }

  /** Returns the store timestamp of the record at `offset`, or -1 if there is none. */
  storeTimestampAt(offset: number): number {
    const size = Math.min(76, this.endOffset - offset);
    if (offset < this.#startOffset || size < 76) return -1;
    const chunk = this.#arena.at(offset);
    if (chunk !== null && offset + size <= chunk.endOffset)
      return storeTimestampOf(chunk.view, offset - chunk.startOffset);
    const segment = this.#segmentAt(offset);
    if (readFully(segment.file, this.#scratch, 0, size, offset - segment.startOffset) < size) return -1;
    return storeTimestampOf(this.#scratchView, 0);
  }

  get #startOffset(): number {
    return this.#segments.all[0]?.startOffset ?? 0;
  }

  #segmentAt(offset: number): Segment {
    const segment = this.#segments.at(offset);
    assert(segment !== undefined, `no segment holds ${offset}`);
    return segment;
  }

  #readOn(offset: number, size: number, isKept: boolean): LogWindow | null {
    const { from, to } = this.#readAhead.next(offset, size);
    const start = Math.max(from, this.#segmentAt(offset).startOffset);
    const window = this.#diskWindow(start, to, (bytes) => this.#readAhead.room(bytes));
    if (window === null || window.endOffset < offset + size) return null;
    this.#readAhead.keep(window, isKept);
    return window;
  }

  /** Reads the written bytes from `from` up to `to`, stopping at the end of the segment. */
  #diskWindow(from: number, to: number, room = allocateWindowBuffer): LogWindow | null {
    const segment = this.#segmentAt(from);
    const size = Math.min(to, segment.endOffset, this.endOffset) - from;
    const { bytes, view } = room(size);
    const count = readFully(segment.file, bytes, 0, size, from - segment.startOffset);
    return count < size ? null : { startOffset: from, endOffset: from + size, bytes, view };
  }
}
