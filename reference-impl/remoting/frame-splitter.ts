// Frame, big-endian:  0 length i32 (bytes after this field) | 4 serializeType u8 | 5 headerLength u24 | 8 header | body
import { assert } from '../base/assert.ts';
import { SwitchlabError } from '../base/errors.ts';

/** Maximum value of the length field, so that a whole frame is at most 16 MiB. */
export const frameLengthMax = 16777216 - 4;

/** The minimum value of the length field. Every frame contains at least `serializeType` and `headerLength`. */
const frameLengthMin = 4;

const tlsHandshake = 0x16;
const empty = Buffer.alloc(0);

/**
 * Splits the chunks from one socket into frames, without copying frames that lie within one chunk. After each `push`,
 * call `next` until it returns false. Each successful call exposes one frame, without its length field, as `bytes` from
 * `start` to `end`. Source: `NettyDecoder`, `LengthFieldBasedFrameDecoder`.
 */
export class FrameSplitter {
  bytes: Buffer = empty;
  start = 0;
  end = 0;

  #chunk: Buffer = empty;
  #position = 0;
  // State for a frame that spans chunks: its length field is collected first, then its content in a dedicated buffer.
  readonly #lengthField = Buffer.alloc(4);
  #lengthFieldBytes = 0;
  #partialFrame: Buffer | null = null;
  #partialFrameBytes = 0;

  get pending(): boolean {
    return this.#position < this.#chunk.length;
  }

  push(chunk: Buffer): void {
    assert(!this.pending, 'the previous chunk was not read to its end');
    this.#chunk = chunk;
    this.#position = 0;
  }

  /**
   * Advances to the next complete frame. Throws FRAME_TOO_LARGE or FRAME_MALFORMED, after which the stream is unusable.
   */
  next(): boolean {
    if (this.#partialFrame === null && this.#lengthFieldBytes === 0) {
      const chunk = this.#chunk;
      const position = this.#position;
      const available = chunk.length - position;
      if (available >= 4) {
        const end = position + 4 + checkedLength(chunk, position);
        if (end <= chunk.length) {
          this.#position = end;
          this.#emit(chunk, position + 4, end);
          return true;
        }
      }
    }
    return this.#assemble();
  }

  #assemble(): boolean {
    // Release the buffer of the previous frame.
    this.bytes = empty;
    if (this.#partialFrame === null) {
      this.#lengthFieldBytes += this.#take(this.#lengthField, this.#lengthFieldBytes);
      if (this.#lengthFieldBytes < 4) return false;
      // Allocate the buffer without initializing it, so that a peer that announces 16 MiB and sends nothing uses only
      // address space.
      this.#partialFrame = Buffer.allocUnsafeSlow(checkedLength(this.#lengthField, 0));
      this.#lengthFieldBytes = 0;
      this.#partialFrameBytes = 0;
    }
    this.#partialFrameBytes += this.#take(this.#partialFrame, this.#partialFrameBytes);
    if (this.#partialFrameBytes < this.#partialFrame.length) return false;
    this.#emit(this.#partialFrame, 0, this.#partialFrame.length);
    this.#partialFrame = null;
    return true;
  }

  /** Copies as much of the chunk as fits into `target` at `offset`, and returns the number of bytes. */
  #take(target: Buffer, offset: number): number {
    const count = this.#chunk.copy(target, offset, this.#position);
    this.#position += count;
    if (!this.pending) {
      // Release the chunk, so that a partial frame or an idle connection does not retain it.
      this.#chunk = empty;
      this.#position = 0;
    }
    return count;
  }

  #emit(bytes: Buffer, start: number, end: number): void {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
  }
}

function checkedLength(bytes: Buffer, offset: number): number {
  const length = bytes.readInt32BE(offset);
  if (length >= frameLengthMin && length <= frameLengthMax) return length;
  if (bytes[offset] === tlsHandshake) throw new SwitchlabError('NOT_BUILT', 'The peer began a TLS handshake.');
  if (length > frameLengthMax) throw new SwitchlabError('FRAME_TOO_LARGE', `A frame announces ${length} bytes.`);
  throw new SwitchlabError('FRAME_MALFORMED', `A frame announces a length of ${length}.`);
}
