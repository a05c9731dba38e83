// Streaming readers of gzip, tar and zip. Nothing is unpacked to disk, and memory does not depend on the size of a member.
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pipeline, type Transform } from 'node:stream';
import { createGunzip, createInflateRaw } from 'node:zlib';

export type Bytes = AsyncIterable<Buffer>;

/** A file in an archive. Its bytes can be read until the next member is requested. */
export interface ArchiveMember {
  readonly name: string;
  readonly bytes: () => Bytes;
}

export const chunkBytes = 256 * 1024;
const tarBlock = 512;

/** Reads a stream in pieces of any size. It never seeks, so the stream can be a pipe. */
export class ArchiveByteReader {
  readonly #chunks: AsyncIterator<Buffer>;
  #ahead: Buffer = Buffer.alloc(0);
  position = 0;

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

  async *upTo(end = Infinity): AsyncGenerator<Buffer> {
    while (this.position < end && (await this.peek(1)).length > 0) {
      // A generator abandoned after an error can resume past its end, so clamp at 0.
      const chunk = this.#ahead.subarray(0, Math.max(0, Math.min(end - this.position, this.#ahead.length)));
      this.#ahead = this.#ahead.subarray(chunk.length);
      this.position += chunk.length;
      yield chunk;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#chunks.return?.();
  }

  async skipTo(end: number): Promise<void> {
    const chunks = this.upTo(end);
    while ((await chunks.next()).done !== true);
    if (this.position < end) throw new Error('unexpected end of file');
  }
}

/** Pipes bytes through a transform. A source error destroys the transform, so the consumer sees it. */
function through(bytes: Bytes, transform: Transform): Bytes {
  return pipeline(bytes, transform, () => undefined);
}

export async function decompressed(bytes: Bytes): Promise<ArchiveByteReader> {
  const reader = new ArchiveByteReader(bytes);
  const [first, second] = await reader.peek(2);
  if (first !== 0x1f || second !== 0x8b) return reader;
  return new ArchiveByteReader(through(reader.upTo(), createGunzip({ chunkSize: chunkBytes })));
}

export async function archiveFormat(reader: ArchiveByteReader): Promise<'tar' | 'zip' | null> {
  const start = await reader.peek(tarBlock);
  if (start.toString('latin1', 0, 4) === 'PK\u0003\u0004') return 'zip';
  return start.toString('latin1', 257, 262) === 'ustar' && start.includes(0) ? 'tar' : null;
}

const longNameMax = 64 * 1024;

/** Regular files of a tar archive in ustar, GNU or pax format. */
export async function* tarMembers(reader: ArchiveByteReader): AsyncGenerator<ArchiveMember> {
  const text = (bytes: Buffer, from = 0, to = bytes.length) => bytes.toString('utf8', from, to).split('\0')[0]!;
  let longName: string | undefined;
  for (let header = await reader.peek(tarBlock); (header[0] ?? 0) !== 0; header = await reader.peek(tarBlock)) {
    await reader.skipTo(reader.position + tarBlock);
    // Sizes from 8 GiB on are binary.
    const size = header[124] === 0x80 ? header.readUIntBE(130, 6) : Number.parseInt(text(header, 124, 136), 8);
    if (!(size >= 0)) throw new Error('a header of the archive is damaged');
    const [start, type] = [reader.position, text(header, 156, 157)];
    if (type === 'L' || type === 'x') {
      const content = text(await reader.peek(Math.min(size, longNameMax)));
      longName = type === 'L' ? content : /^\d+ path=(.*)$/m.exec(content)?.[1];
    } else {
      const folder = text(header, 257, 263) === 'ustar' ? text(header, 345, 500) : '';
      const name = longName ?? `${folder}/${text(header, 0, 100)}`;
      longName = undefined;
      if (type === '0' || type === '') yield { name, bytes: () => reader.upTo(start + size) };
    }
    await reader.skipTo(start + Math.ceil(size / tarBlock) * tarBlock);
  }
}

const zipEndMax = 22 + 0xff_ff;
const zipDirectoryMax = 64 * 1024 * 1024;

/** The files of a zip archive. It cannot be read from a stream, because its directory is at the end. */
export async function* zipMembers(file: string): AsyncGenerator<ArchiveMember> {
  await using handle = await open(file);
  const read = async (position: number, length: number) =>
    (await handle.read(Buffer.alloc(length), 0, length, position)).buffer;
  const { size } = await handle.stat();
  const tail = await read(Math.max(0, size - zipEndMax), Math.min(size, zipEndMax));
  const end = tail.lastIndexOf('PK\u0005\u0006', -22, 'latin1');
  if (end < 0) throw new Error('the archive is incomplete');
  const [length, offset] = [tail.readUInt32LE(end + 12), tail.readUInt32LE(end + 16)];
  if (length > zipDirectoryMax || offset + length > size)
    throw new Error('it is damaged or in ZIP64 format; unpack it first');
  const directory = await read(offset, length);
  for (let at = 0; at < length; ) {
    const entry = directory.subarray(at);
    const [isEncrypted, method, packed] = [entry.readUInt16LE(8) & 1, entry.readUInt16LE(10), entry.readUInt32LE(20)];
    const [nameEnd, local] = [46 + entry.readUInt16LE(28), entry.readUInt32LE(42)];
    at += nameEnd + entry.readUInt16LE(30) + entry.readUInt16LE(32);
    if (packed === 0) continue;
    const header = await read(local, 30);
    const start = local + 30 + header.readUInt16LE(26) + header.readUInt16LE(28);
    const bytes = () => {
      if (isEncrypted || (method !== 0 && method !== 8) || start + packed > size)
        throw new Error('it is encrypted, or in a format other than deflate; unpack it first');
      const stored = createReadStream(file, { start, end: start + packed - 1 });
      return method === 0 ? stored : through(stored, createInflateRaw({ chunkSize: chunkBytes }));
    };
    yield { name: entry.toString('utf8', 46, nameEnd).replaceAll('\\', '/'), bytes };
  }
}
