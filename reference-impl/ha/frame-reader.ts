import { dataViewOf } from '../base/bytes.ts';

/** The frame format of one direction of a connection: a header, followed by a body whose size the header gives. */
export interface FrameFormat<H> {
  /** The number of leading bytes needed to determine the header size. */
  readonly prefixSize: number;
  /** Returns the size of the header that starts with `prefix`. Throws FRAME_MALFORMED. */
  headerSize(prefix: DataView): number;
  /** Decodes a complete header. Throws FRAME_MALFORMED. */
  decode(header: DataView): H;
  bodySize(header: H): number;
}

/** Receives parsed frames. Bodies are streamed as they arrive, as views into the received chunks. */
export interface FrameSink<H> {
  header(header: H): void;
  /** Receives part of the current frame's body. `remaining` is the number of body bytes still to come. */
  body(piece: Buffer, remaining: number): void;
}

const largestHeader = 64;

/**
 * Splits a byte stream into frames, regardless of chunk boundaries. Buffers at most one partial header and never a
 * body.
 */
export class FrameReader<H> {
  readonly #format: FrameFormat<H>;
  readonly #head = Buffer.alloc(largestHeader);
  readonly #view = dataViewOf(this.#head);
  #held = 0;
  #wanted: number;
  #sized = false;
  #bodyLeft = 0;

  constructor(format: FrameFormat<H>) {
    this.#format = format;
    this.#wanted = format.prefixSize;
  }

  /** Whether the reader is at a frame boundary. */
  get idle(): boolean {
    return this.#held === 0 && this.#bodyLeft === 0;
  }

  /** Processes one chunk. Throws FRAME_MALFORMED, after which the stream must be closed. */
  feed(chunk: Buffer, sink: FrameSink<H>): void {
    let at = 0;
    while (at < chunk.length) at = this.#bodyLeft > 0 ? this.#body(chunk, at, sink) : this.#header(chunk, at, sink);
  }

  #body(chunk: Buffer, at: number, sink: FrameSink<H>): number {
    const end = Math.min(chunk.length, at + this.#bodyLeft);
    this.#bodyLeft -= end - at;
    sink.body(chunk.subarray(at, end), this.#bodyLeft);
    return end;
  }

  #header(chunk: Buffer, at: number, sink: FrameSink<H>): number {
    const end = Math.min(chunk.length, at + this.#wanted - this.#held);
    chunk.copy(this.#head, this.#held, at, end);
    this.#held += end - at;
    if (this.#held < this.#wanted) return end;
    if (!this.#sized) {
      this.#wanted = this.#format.headerSize(this.#view);
      this.#sized = true;
      if (this.#held < this.#wanted) return end;
    }
    const header = this.#format.decode(this.#view);
    this.#held = 0;
    this.#sized = false;
    this.#wanted = this.#format.prefixSize;
    this.#bodyLeft = this.#format.bodySize(header);
    sink.header(header);
    return end;
  }
}
