import { dataViewOf } from '../../base/bytes.ts';
import type { Segment } from '../../base/segments.ts';

/** A range of the commit log in memory. `bytes[i]` is the byte at log offset `startOffset + i`, up to `endOffset`. */
export interface LogWindow {
  readonly startOffset: number;
  readonly endOffset: number;
  readonly bytes: Buffer;
  readonly view: DataView;
}

/**
 * A buffer for consecutive bytes of one segment. `used` bytes hold records, and `written` of those have been written to
 * the file.
 */
export class ArenaChunk implements LogWindow {
  readonly bytes: Buffer;
  readonly view: DataView;
  segment: Segment;
  startOffset: number;
  used = 0;
  written = 0;
  /** True if a reader may still hold views of this buffer, in which case the buffer must never be overwritten. */
  lent = false;

  constructor(bytes: Buffer, segment: Segment, startOffset: number) {
    this.bytes = bytes;
    this.view = dataViewOf(bytes);
    this.segment = segment;
    this.startOffset = startOffset;
  }

  get endOffset(): number {
    return this.startOffset + this.used;
  }
}

const chunkSize = 4 * 1048576;
/** The number of 4 MiB chunks that a broker keeps for reading the tail of the log. */
export const defaultTailChunkCount = 8;

/**
 * Holds the tail of the commit log in memory, in a list of large buffers called chunks. Records are encoded directly
 * into the chunks, and reads of recent records are served from them. An evicted chunk is reused unless a reader may
 * still hold views of it.
 */
export class Arena {
  /** The chunks in ascending order, without gaps within a segment. */
  readonly chunks: ArenaChunk[] = [];
  #spare: ArenaChunk | null = null;
  readonly #chunksMax: number;

  constructor(chunksMax: number) {
    this.#chunksMax = chunksMax;
  }

  /** Starts a new chunk with room for at least `size` bytes. All earlier chunks must already be written to disk. */
  begin(segment: Segment, startOffset: number, size: number): ArenaChunk {
    if (this.chunks.length === this.#chunksMax) this.#retire(this.chunks.shift()!);
    const chunk = this.#take(segment, startOffset, size);
    this.chunks.push(chunk);
    return chunk;
  }

  at(offset: number): ArenaChunk | null {
    for (let i = this.chunks.length - 1; i >= 0; i--) {
      const chunk = this.chunks[i]!;
      if (offset >= chunk.startOffset) return offset < chunk.startOffset + chunk.used ? chunk : null;
    }
    return null;
  }

  /** Drops the bytes from `offset` on. Existing views stay valid, because the next record goes into a new chunk. */
  cut(offset: number): void {
    while (this.chunks.length > 0 && this.chunks.at(-1)!.startOffset >= offset) this.chunks.pop();
    const last = this.chunks.at(-1);
    if (last !== undefined && last.endOffset > offset) {
      last.used = offset - last.startOffset;
      last.written = last.used;
    }
  }

  #take(segment: Segment, startOffset: number, size: number): ArenaChunk {
    const spare = this.#spare;
    if (spare === null || size > chunkSize) {
      const room = Math.min(chunkSize, segment.endOffset - startOffset);
      return new ArenaChunk(Buffer.allocUnsafeSlow(Math.max(size, room)), segment, startOffset);
    }
    this.#spare = null;
    spare.segment = segment;
    spare.startOffset = startOffset;
    spare.used = 0;
    spare.written = 0;
    return spare;
  }

  #retire(chunk: ArenaChunk): void {
    if (!chunk.lent && chunk.bytes.length === chunkSize) this.#spare = chunk;
  }
}
