const nameEnd = 0x01;
const entryEnd = 0x02;
const blank = 0x20;
const highBits = 0x80808080 | 0;

const tags = bytesOf('TAGS');
const keys = bytesOf('KEYS');
const uniqKey = bytesOf('UNIQ_KEY');

/** The byte range of a property value, with an exclusive end. Empty if the property is absent or empty. */
export interface ByteSpan {
  from: number;
  to: number;
}

/**
 * Locates TAGS, KEYS and UNIQ_KEY in a record's properties in one pass, without creating strings. One instance is
 * reused for all records.
 */
export class RecordPropertyLocator {
  readonly tags: ByteSpan = { from: 0, to: 0 };
  readonly keys: ByteSpan = { from: 0, to: 0 };
  readonly uniqKey: ByteSpan = { from: 0, to: 0 };

  /**
   * Scans the properties. If a name repeats, its last non-empty value wins. Returns false for non-ASCII text, whose
   * Java hash cannot be computed from the bytes.
   * @param view a view of `bytes`
   */
  read(bytes: Buffer, view: DataView, start: number, end: number): boolean {
    this.tags.from = this.tags.to = 0;
    this.keys.from = this.keys.to = 0;
    this.uniqKey.from = this.uniqKey.to = 0;
    let seen = 0;
    let entry = start;
    let separator = -1;
    for (let at = start; at < end; at++) {
      // Skip four bytes at a time while none is a separator, using the standard bit trick to detect a byte below 3.
      while (at + 4 <= end) {
        const group = view.getInt32(at);
        if (((group - 0x03030303) & ~group & highBits) !== 0) break;
        seen |= group;
        at += 4;
      }
      if (at === end) break;
      const byte = bytes[at]!;
      if (byte > entryEnd) seen |= byte;
      else if (byte === nameEnd) {
        if (separator === -1) separator = at;
      } else if (byte === entryEnd) {
        if (separator !== -1) this.#entry(bytes, entry, separator, at);
        entry = at + 1;
        separator = -1;
      }
    }
    if (separator !== -1) this.#entry(bytes, entry, separator, end);
    return (seen & highBits) === 0;
  }

  #entry(bytes: Buffer, from: number, separator: number, end: number): void {
    if (end === separator + 1) return;
    const length = separator - from;
    let span: ByteSpan;
    if (length === 4 && isAt(tags, bytes, from)) span = this.tags;
    else if (length === 4 && isAt(keys, bytes, from)) span = this.keys;
    else if (length === 8 && isAt(uniqKey, bytes, from)) span = this.uniqKey;
    else return;
    span.from = separator + 1;
    span.to = end;
  }
}

/** Computes `javaHashCode` directly from ASCII bytes. */
export function javaHashOfAscii(bytes: Buffer, from: number, to: number, start = 0): number {
  let hash = start;
  for (let i = from; i < to; i++) hash = (Math.imul(31, hash) + bytes[i]!) | 0;
  return hash;
}

/** Calls `visit` with the range of each space-separated word in the span. */
export function forEachWord(bytes: Buffer, { from, to }: ByteSpan, visit: (from: number, to: number) => void): void {
  let start = from;
  for (let at = from; at <= to; at++) {
    if (at < to && bytes[at] !== blank) continue;
    if (at > start) visit(start, at);
    start = at + 1;
  }
}

function isAt(name: Uint8Array, bytes: Buffer, at: number): boolean {
  for (let i = 0; i < name.length; i++) if (bytes[at + i] !== name[i]) return false;
  return true;
}

function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}
