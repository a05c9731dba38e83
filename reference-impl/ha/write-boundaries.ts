const sectorBytes = 512;
const sizeFieldBytes = 4;
const nothing = Buffer.alloc(0);

/**
 * Cuts the replicated bytes so that each write ends with a record or with a sector. Otherwise a power loss could keep
 * one write to a sector, lose the next, and keep the following sector. That leaves a few zeros within a record, which
 * recovery cannot detect, because the checksum covers only the body.
 */
export class WriteBoundaries {
  #held: Buffer = nothing;
  /** The start of the first record whose size has not been read. */
  #nextRecord = -1;

  get heldBytes(): number {
    return this.#held.length;
  }

  /**
   * Takes the bytes at `offset`, and passes on those that can be written. The first offset must be that of a record.
   */
  take(offset: number, piece: Buffer, write: (offset: number, bytes: Buffer) => void): void {
    const start = offset - this.#held.length;
    const bytes = this.#held.length === 0 ? piece : Buffer.concat([this.#held, piece]);
    const end = offset + piece.length;
    let lastRecord = start;
    let next = Math.max(this.#nextRecord, start);
    while (next + sizeFieldBytes <= end) {
      lastRecord = next;
      // The dispatcher reports an illegal size.
      next += Math.max(sizeFieldBytes, bytes.readInt32BE(next - start));
    }
    this.#nextRecord = next;
    const cut = next <= end ? next : Math.max(lastRecord, end - (end % sectorBytes));
    this.#held = cut === end ? nothing : Buffer.from(bytes.subarray(cut - start));
    if (cut > start) write(start, cut === end ? bytes : bytes.subarray(0, cut - start));
  }
}
