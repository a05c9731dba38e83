const sectorBytes = 512;
const sizeFieldBytes = 4;
const emptyBuffer = Buffer.alloc(0);

/**
 * Splits replicated bytes so that each write ends at a record boundary or a disk sector boundary. Otherwise a power
 * loss could keep one write to a sector, lose the next write to it, and keep the following sector. That would leave a
 * few zeros within a record, which recovery cannot detect, because the checksum covers only the body.
 */
export class WriteBoundaryAligner {
  #held: Buffer = emptyBuffer;
  /** The start of the first record whose size has not been read. */
  #nextRecord = -1;

  get heldBytes(): number {
    return this.#held.length;
  }

  /**
   * Accepts the bytes that start at `offset`, passes them to `write` up to the last boundary, and holds the rest for
   * the next call. The offset of the first call must be the start of a record.
   */
  take(offset: number, piece: Buffer, write: (offset: number, bytes: Buffer) => void): void {
    const start = offset - this.#held.length;
    const bytes = this.#held.length === 0 ? piece : Buffer.concat([this.#held, piece]);
    const end = offset + piece.length;
    let lastRecord = start;
    let next = Math.max(this.#nextRecord, start);
    while (next + sizeFieldBytes <= end) {
      lastRecord = next;
      // Advance by at least the size field, even if the size is illegal. The store's dispatcher reports illegal sizes
      // later.
      next += Math.max(sizeFieldBytes, bytes.readInt32BE(next - start));
    }
    this.#nextRecord = next;
    const cut = next <= end ? next : Math.max(lastRecord, end - (end % sectorBytes));
    this.#held = cut === end ? emptyBuffer : Buffer.from(bytes.subarray(cut - start));
    if (cut > start) write(start, cut === end ? bytes : bytes.subarray(0, cut - start));
  }
}
