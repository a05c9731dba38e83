const textBytesMax = 24;
/** The number of cache slots. Must be a power of two. */
const slotCount = 1024;

/**
 * A direct-mapped cache from bytes to short strings. Header field names and most values repeat across requests.
 * Comparing a few bytes is much cheaper than creating a string, and a reused string is faster as a map key. Each slot
 * keeps only its latest string, so memory is bounded.
 */
export class TextCache {
  readonly #texts: string[] = Array.from({ length: slotCount }, () => '');
  readonly #lengths = new Uint8Array(slotCount);
  readonly #bytes = new Uint8Array(slotCount * textBytesMax);

  text(bytes: Buffer, start: number, end: number): string {
    const length = end - start;
    if (length > textBytesMax) return bytes.toString('utf8', start, end);
    let hash = length;
    for (let i = start; i < end; i++) hash = (Math.imul(hash, 31) + bytes[i]!) | 0;
    const place = (hash ^ (hash >>> 10)) & (slotCount - 1);
    if (this.#isAt(place, length, bytes, start)) return this.#texts[place]!;
    const text = bytes.toString('utf8', start, end);
    this.#texts[place] = text;
    this.#lengths[place] = length;
    const known = this.#bytes;
    const at = place * textBytesMax;
    for (let i = 0; i < length; i++) known[at + i] = bytes[start + i]!;
    return text;
  }

  #isAt(place: number, length: number, bytes: Buffer, start: number): boolean {
    if (this.#lengths[place] !== length) return false;
    const known = this.#bytes;
    const at = place * textBytesMax;
    for (let i = 0; i < length; i++) if (known[at + i] !== bytes[start + i]) return false;
    return true;
  }
}
