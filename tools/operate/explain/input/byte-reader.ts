// Recognizes the format of a stream by its first bytes, and removes gzip compression.
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';

export type Bytes = AsyncIterable<Buffer>;

export const chunkBytes = 256 * 1024;
export const tarBlockBytes = 512;

/** A stream whose first bytes can be examined before it is read. It never seeks, so the stream can be a pipe. */
export class ByteReader {
  readonly #chunks: AsyncIterator<Buffer>;
  #ahead: Buffer = Buffer.alloc(0);

  constructor(bytes: Bytes) {
    this.#chunks = bytes[Symbol.asyncIterator]();
  }

  /** Returns the next bytes without consuming them; fewer at the end of the stream. */
  async peek(count: number): Promise<Buffer> {
    while (this.#ahead.length < count) {
      const next = await this.#chunks.next();
      if (next.done === true) break;
      this.#ahead = this.#ahead.length === 0 ? next.value : Buffer.concat([this.#ahead, next.value]);
    }
    return this.#ahead.subarray(0, count);
  }

  /** The remaining bytes. Abandoning this iterator does not close the stream. */
  async *rest(): AsyncGenerator<Buffer> {
    while ((await this.peek(1)).length > 0) {
      const chunk = this.#ahead;
      this.#ahead = Buffer.alloc(0);
      yield chunk;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#chunks.return?.();
  }
}

/** Returns a reader of the decompressed content if `reader` holds gzip data, and `reader` itself otherwise. */
export async function gunzipIfCompressed(reader: ByteReader): Promise<ByteReader> {
  const [first, second] = await reader.peek(2);
  if (first !== 0x1f || second !== 0x8b) return reader;
  // The callback can ignore errors: `pipeline` destroys the gunzip stream with the error, so its reader gets it.
  return new ByteReader(pipeline(reader.rest(), createGunzip({ chunkSize: chunkBytes }), () => undefined));
}

/** Magic numbers of gzip, xz, bzip2, zstd, 7z, rar, and the first part of a split zip, in hexadecimal. */
const otherPacking = /^(?:1f8b|fd377a585a|425a683[1-9]3141|28b52ffd|377abcaf|526172211a|504b0708)/;

export async function detectStreamFormat(
  reader: ByteReader,
): Promise<'text' | 'utf-16' | 'tar' | 'zip' | 'unsupported'> {
  const start = await reader.peek(tarBlockBytes);
  if (start.toString('latin1', 0, 4) === 'PK\u0003\u0004') return 'zip';
  if (isTarHeader(start)) return 'tar';
  if (/^(?:fffe|feff)/.test(start.toString('hex', 0, 2))) return 'utf-16';
  return otherPacking.test(start.toString('hex', 0, 8)) ? 'unsupported' : 'text';
}

/**
 * Whether a block is a tar header. The oldest tar format has no magic number, so a valid checksum is accepted too. The
 * checksum field itself is summed as if it held spaces.
 */
function isTarHeader(block: Buffer): boolean {
  if (!block.includes(0)) return false;
  if (block.toString('latin1', 257, 262) === 'ustar') return true;
  const sum = block.reduce((total, byte, i) => total + (i >= 148 && i < 156 ? 0x20 : byte), 0);
  return block.length === tarBlockBytes && sum === Number.parseInt(block.toString('latin1', 148, 156), 8);
}
