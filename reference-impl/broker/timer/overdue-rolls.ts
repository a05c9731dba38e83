/**
 * Holds timer units that should be rolled, but that after a long downtime are due too soon for that. Each is treated as
 * part of the slot in which it is due, which is also where its recall would be. This is kept only in memory.
 */
export class OverdueRollUnits {
  /** Positions in the timer log, by slot. */
  readonly #positions = new Map<number, number[]>();
  /** The slot times, in descending order. */
  readonly #slots: number[] = [];

  /** The earliest slot, or Infinity if there is none. */
  get firstMs(): number {
    return this.#slots.at(-1) ?? Number.POSITIVE_INFINITY;
  }

  add(slotMs: number, pos: number): void {
    const positions = this.#positions.get(slotMs);
    if (positions !== undefined) {
      positions.push(pos);
      return;
    }
    this.#positions.set(slotMs, [pos]);
    let at = this.#slots.length;
    // A linear search is enough, since units usually arrive with similar due times.
    while (at > 0 && this.#slots[at - 1]! < slotMs) at--;
    this.#slots.splice(at, 0, slotMs);
  }

  take(slotMs: number): readonly number[] {
    if (this.firstMs !== slotMs) return [];
    this.#slots.pop();
    const positions = this.#positions.get(slotMs)!;
    this.#positions.delete(slotMs);
    return positions;
  }
}
