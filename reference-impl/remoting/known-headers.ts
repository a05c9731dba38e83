import type { RemotingCommand } from './types.ts';

/** The byte offsets, within a JSON header, of the two parts that vary between requests: `extFields` and `opaque`. */
export interface HeaderOffsets {
  readonly fieldsStart: number;
  readonly fieldsEnd: number;
  readonly opaqueStart: number;
  readonly opaqueEnd: number;
}

const bytesMax = 512;
/** The number of cache slots. Must be a power of two. */
const slotCount = 8;

/**
 * The cached bytes and values of a JSON header, apart from its `extFields` and `opaque`. These other parts repeat from
 * request to request, and comparing their bytes is faster than parsing them.
 */
export class CachedJsonHeader {
  code = 0;
  language = 0;
  version = 0;
  flag = 0;
  remark: string | null = null;
  /**
   * The cached bytes: three consecutive ranges that hold the header before `extFields`, between `extFields` and
   * `opaque`, and after `opaque`.
   */
  readonly #bytes = new Uint8Array(bytesMax);
  #headEnd = 0;
  #middleEnd = 0;
  #tailEnd = 0;

  /** Matches the bytes before `extFields` at offset `at`. Returns the offset of the fields, or -1 on a mismatch. */
  beginsAt(bytes: Buffer, at: number): number {
    return this.#headEnd === 0 ? -1 : this.#matchRange(0, this.#headEnd, bytes, at);
  }

  /** Matches the bytes between `extFields` and `opaque`. Returns the offset of `opaque`, or -1 on a mismatch. */
  goesOnAt(bytes: Buffer, at: number): number {
    return this.#matchRange(this.#headEnd, this.#middleEnd, bytes, at);
  }

  /** Matches the bytes after `opaque`. Returns the end of the header, or -1 on a mismatch. */
  endsAt(bytes: Buffer, at: number): number {
    return this.#matchRange(this.#middleEnd, this.#tailEnd, bytes, at);
  }

  /** Replaces the cached header, unless the new one is too long, has no `extFields`, or has them after `opaque`. */
  remember(bytes: Buffer, start: number, end: number, at: HeaderOffsets, header: RemotingCommand): void {
    const { fieldsStart, fieldsEnd, opaqueStart, opaqueEnd } = at;
    if (fieldsStart === 0 || opaqueStart < fieldsEnd) return;
    const length = end - start - (fieldsEnd - fieldsStart) - (opaqueEnd - opaqueStart);
    if (length > bytesMax) return;
    this.#headEnd = bytes.copy(this.#bytes, 0, start, fieldsStart);
    this.#middleEnd = this.#headEnd + bytes.copy(this.#bytes, this.#headEnd, fieldsEnd, opaqueStart);
    this.#tailEnd = this.#middleEnd + bytes.copy(this.#bytes, this.#middleEnd, opaqueEnd, end);
    this.code = header.code;
    this.language = header.language;
    this.version = header.version;
    this.flag = header.flag;
    this.remark = header.remark;
  }

  #matchRange(from: number, to: number, bytes: Buffer, at: number): number {
    const known = this.#bytes;
    if (at + to - from > bytes.length) return -1;
    for (let i = from; i < to; i++) if (bytes[at + i - from] !== known[i]) return -1;
    return at + to - from;
  }
}

/** Caches the latest header for several request codes, because different kinds of requests are interleaved. */
export class JsonHeaderCache {
  readonly #headers = Array.from({ length: slotCount }, () => new CachedJsonHeader());

  /** Returns the cache slot for the header at `at`, hashed from the digits after `{"code":`. */
  at(bytes: Buffer, at: number): CachedJsonHeader {
    return this.#headers[(bytes[at + 8]! + 3 * bytes[at + 9]! + 5 * bytes[at + 10]!) & (slotCount - 1)]!;
  }
}
