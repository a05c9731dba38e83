import { assert } from '../../base/assert.ts';
import type { Disk } from '../../base/disk.ts';
import { OpenFileCache } from '../../base/open-files.ts';
import { type Segment, SegmentedLog } from '../../base/segments.ts';
import { blankMarkerBytes, encodeRecord, recordSizeBound } from '../../message/record.ts';
import type { MessageToStore } from '../../message/types.ts';
import { Arena, type ArenaChunk, defaultTailChunkCount } from './arena.ts';
import { type RecordFraming, plainFraming } from './framing.ts';
import type { LogFolders } from './log-folders.ts';
import { WrittenLog } from './written-log.ts';

/** Result of `append` and `appendAll`: the properties exceed 32767 bytes. */
export const propertiesTooLongResult = -1;
/** Result of `append` and `appendAll`: the data does not fit in one segment. */
export const recordTooLongResult = -2;

/**
 * When a segment is scanned, a run of this many zero bytes marks the end of its data. The run is twice as long as the
 * largest message body, because a body may itself be all zeros.
 */
const zerosEnough = 8 * 1048576;

/**
 * The commit log: consecutive records in fixed-size segments. Records are encoded into memory buffers (the `Arena`),
 * and `write` passes them to the kernel with one call per segment. If fewer than a record's size plus 8 bytes remain in
 * a segment, the segment is closed with a BLANK marker and the record starts the next segment.
 */
export class CommitLog {
  readonly segmentSize: number;
  readonly framing: RecordFraming;
  /** The written part of the log, for readers. */
  readonly written: WrittenLog;
  /** The directories in which new segments are created. */
  readonly directories: readonly string[];
  /**
   * The directories that are considered full. No new segment is created in them as long as another directory has room.
   */
  fullDirectories: readonly string[] = [];
  readonly #files: OpenFileCache;
  readonly #segments: SegmentedLog;
  readonly #arena: Arena;
  #chunk: ArenaChunk | null = null;
  #maxOffset: number;

  /**
   * Opens the log, treating every segment as full until recovery calls `truncateTo`.
   * @param chunksMax the number of 4 MiB chunks to keep in memory for readers
   */
  constructor(
    disk: Disk,
    { all, writable }: LogFolders,
    segmentSize: number,
    framing: RecordFraming = plainFraming,
    chunksMax = defaultTailChunkCount,
  ) {
    this.#arena = new Arena(chunksMax);
    this.directories = writable;
    this.segmentSize = segmentSize;
    this.framing = framing;
    this.#files = new OpenFileCache(disk);
    this.#segments = new SegmentedLog({ files: this.#files, folders: all, segmentSize, zerosEnough });
    for (const directory of writable) this.#files.markDirectoryUnsynced(directory);
    this.#maxOffset = this.#segments.last?.endOffset ?? 0;
    this.written = new WrittenLog(this.#segments, this.#arena, this.#maxOffset);
  }

  get segments(): readonly Segment[] {
    return this.#segments.all;
  }

  /** The start of the first segment, or 0 for an empty log. */
  get minOffset(): number {
    return this.segments[0]?.startOffset ?? 0;
  }

  get fileBytes(): number {
    return this.segments.length * this.segmentSize;
  }

  /** The end of the appended data, including data that is still only in memory. */
  get maxOffset(): number {
    return this.#maxOffset;
  }

  /** The end of the data that has been written to the files. */
  get writtenOffset(): number {
    return this.written.endOffset;
  }

  /**
   * Appends one record in memory, starting a new segment if necessary. Afterwards the record starts at
   * `maxOffset - size`.
   * @returns the record's size, `propertiesTooLongResult` or `recordTooLongResult`
   */
  append(message: MessageToStore, topic: Uint8Array, magic: number, queueOffset: number, nowMs: number): number {
    const { framing } = this;
    const prefix = framing.prefixBytes;
    const bound = prefix + recordSizeBound(message, topic);
    let chunk = this.#room(bound);
    let at = chunk.used + prefix;
    const { bytes, view } = chunk;
    let size = encodeRecord(bytes, view, at, message, topic, magic, queueOffset, this.#maxOffset + prefix, nowMs);
    if (size < 0) return propertiesTooLongResult;
    if (prefix + size + blankMarkerBytes > chunk.segment.endOffset - this.#maxOffset) {
      if (prefix + size + blankMarkerBytes > this.segmentSize) return recordTooLongResult;
      this.#closeSegment();
      chunk = this.#room(bound);
      at = chunk.used + prefix;
      const offset = this.#maxOffset + prefix;
      size = encodeRecord(chunk.bytes, chunk.view, at, message, topic, magic, queueOffset, offset, nowMs);
    }
    framing.writePrefix(chunk.view, chunk.used, prefix + size, this.#maxOffset);
    chunk.used = at + size;
    this.#maxOffset += prefix + size;
    return size;
  }

  /**
   * Appends an encoded record at `position`, which must be the end of the log or the start of the next segment. The
   * frame's prefix is regenerated.
   */
  appendFrame(position: number, record: Uint8Array): void {
    const { framing } = this;
    if (position > this.#maxOffset) this.#closeSegment();
    assert(position === this.#maxOffset, `a frame for ${position}, but the log ends at ${this.#maxOffset}`);
    const size = framing.prefixBytes + record.length;
    const chunk = this.#room(size);
    framing.writePrefix(chunk.view, chunk.used, size, position);
    chunk.bytes.set(record, chunk.used + framing.prefixBytes);
    chunk.used += size;
    this.#maxOffset += size;
  }

  /** Closes segments until the log ends at `position`, which must be a segment boundary. */
  closeUpTo(position: number): void {
    while (this.#maxOffset < position) this.#closeSegment();
  }

  /** Discards the whole log and continues at `position`. */
  beginAt(position: number): void {
    this.#startAt(position);
  }

  /**
   * Creates the segment for the next record in advance. This matters because a broker that finds no segment at startup
   * drops all its consume queues.
   */
  beginSegment(): void {
    this.#lastSegment();
  }

  /** Returns an immutable view of `size` appended bytes at `offset`, which need not be written yet. */
  placed(offset: number, size: number): Buffer {
    const chunk = this.#arena.at(offset);
    assert(chunk !== null && offset + size <= chunk.endOffset, `nothing was placed at ${offset}`);
    chunk.lent = true;
    const at = offset - chunk.startOffset;
    return chunk.bytes.subarray(at, at + size);
  }

  /**
   * Appends a batch of records to a log without DLedger framing. Either all records are appended, in the same segment,
   * or none is. Afterwards the last record ends at `maxOffset`.
   * @returns the record sizes, `propertiesTooLongResult` or `recordTooLongResult`
   */
  appendAll(
    messages: readonly MessageToStore[],
    topic: Uint8Array,
    magic: number,
    firstQueueOffset: number,
    nowMs: number,
  ): number[] | typeof propertiesTooLongResult | typeof recordTooLongResult {
    let bound = 0;
    for (const message of messages) bound += recordSizeBound(message, topic);
    for (;;) {
      const chunk = this.#room(bound);
      const sizes: number[] = [];
      let total = 0;
      for (const message of messages) {
        const size = encodeRecord(
          chunk.bytes,
          chunk.view,
          chunk.used + total,
          message,
          topic,
          magic,
          firstQueueOffset + sizes.length,
          this.#maxOffset + total,
          nowMs,
        );
        if (size < 0) return propertiesTooLongResult;
        sizes.push(size);
        total += size;
      }
      if (total + blankMarkerBytes > this.segmentSize) return recordTooLongResult;
      if (total + blankMarkerBytes <= chunk.segment.endOffset - this.#maxOffset) {
        chunk.used += total;
        this.#maxOffset += total;
        return sizes;
      }
      this.#closeSegment();
    }
  }

  /** Appends raw log bytes at `offset`, which must be the end of the log unless the log is empty. */
  appendRaw(offset: number, data: Uint8Array): void {
    if (offset !== this.#maxOffset && this.#maxOffset === this.minOffset) this.#startAt(offset);
    assert(offset === this.#maxOffset, `raw bytes for ${offset}, but the log ends at ${this.#maxOffset}`);
    let done = 0;
    while (done < data.length) {
      const chunk = this.#room(1);
      const room = Math.min(chunk.bytes.length - chunk.used, chunk.segment.endOffset - this.#maxOffset);
      const piece = data.subarray(done, done + room);
      chunk.bytes.set(piece, chunk.used);
      chunk.used += piece.length;
      this.#maxOffset += piece.length;
      done += piece.length;
    }
  }

  /** Writes all appended data to the files, with one write per segment. Throws I/O errors. */
  write(): void {
    for (const chunk of this.#arena.chunks) this.#writeChunk(chunk);
    this.written.endOffset = this.#maxOffset;
  }

  /** Deletes the first segment, which must not be the only one. On an I/O error it throws and keeps the segment. */
  deleteFirstSegment(): void {
    assert(this.segments.length > 1, 'the last segment stays');
    this.#segments.deleteFirst();
  }

  /**
   * Truncates the log at `offset`. Later segments are deleted, and the rest of that segment is zeroed so that recovery
   * cannot find it.
   */
  truncateTo(offset: number): void {
    assert(offset >= this.minOffset && offset <= this.#maxOffset, `cut at ${offset} outside the log`);
    for (const chunk of this.#arena.chunks) this.#writeChunk(chunk);
    this.#segments.cutDurably(offset);
    this.#arena.cut(offset);
    this.#chunk = null;
    this.#maxOffset = offset;
    this.written.cut(offset);
  }

  segmentEnd(offset: number): number {
    return offset - (offset % this.segmentSize) + this.segmentSize;
  }

  /** Makes the written range from `from` to `to` durable, including the directory entries of its segments. */
  sync(from: number, to: number): Promise<void> {
    return this.#segments.sync(this.segments.filter((segment) => segment.endOffset > from && segment.startOffset < to));
  }

  /** Makes the written log from `from` on durable before it returns. */
  syncNow(from: number): void {
    for (const { endOffset, file } of this.segments) if (endOffset > from) file.sync();
    this.#files.syncDirectories();
  }

  close(): void {
    this.#files.closeAll();
  }

  /** Returns a chunk with room for `size` more bytes at `maxOffset`. */
  #room(size: number): ArenaChunk {
    const chunk = this.#chunk;
    if (chunk !== null && chunk.used + size <= chunk.bytes.length && this.#maxOffset < chunk.segment.endOffset)
      return chunk;
    // Write a full chunk immediately, which bounds the memory that one event loop turn can accumulate.
    if (chunk !== null) this.#writeChunk(chunk);
    const segment = this.#lastSegment();
    this.#chunk = this.#arena.begin(segment, this.#maxOffset, size);
    return this.#chunk;
  }

  #writeChunk(chunk: ArenaChunk): void {
    if (chunk.written === chunk.used) return;
    this.#segments.write(chunk.startOffset + chunk.written, chunk.bytes, chunk.written, chunk.used);
    chunk.written = chunk.used;
  }

  /** Returns the segment for `maxOffset`, creating it if the last one is full. */
  #lastSegment(): Segment {
    const { last } = this.#segments;
    if (last !== undefined && this.#maxOffset < last.endOffset) return last;
    const withRoom = this.directories.filter((directory) => !this.fullDirectories.includes(directory));
    const directories = withRoom.length === 0 ? this.directories : withRoom;
    const number = Math.floor(this.#maxOffset / this.segmentSize);
    return this.#segments.create(this.#maxOffset, directories[number % directories.length]);
  }

  #closeSegment(): void {
    const chunk = this.#room(blankMarkerBytes);
    const { endOffset } = chunk.segment;
    this.framing.writeFiller(chunk.view, chunk.used, endOffset - this.#maxOffset);
    chunk.used += blankMarkerBytes;
    this.#maxOffset = endOffset;
  }

  #startAt(offset: number): void {
    this.#segments.clear();
    this.#arena.cut(0);
    this.#chunk = null;
    this.#maxOffset = offset;
    this.written.cut(offset);
  }
}
