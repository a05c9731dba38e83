import { binarySearchFirstIndex } from './time-search.ts';

const secondsPerHour = 3600;

/**
 * Records in which seconds a server wrote to its logs, as one bit per second so that months of logs need little memory.
 */
export class LogActivity {
  readonly #hours = new Map<number, Uint8Array>();
  /**
   * The keys of `#hours` in ascending order. Searches use them to skip hours without log lines, because a damaged date
   * can be millennia away from the others.
   */
  #sortedHours: readonly number[] = [];
  #firstMs = Infinity;
  #lastMs = -Infinity;

  note(atMs: number): void {
    const second = Math.floor(atMs / 1000);
    const hour = Math.floor(second / secondsPerHour);
    let bits = this.#hours.get(hour);
    if (bits === undefined) this.#hours.set(hour, (bits = new Uint8Array(secondsPerHour / 8)));
    const within = second - hour * secondsPerHour;
    bits[within >> 3]! |= 1 << (within & 7);
    this.#firstMs = Math.min(this.#firstMs, atMs);
    this.#lastMs = Math.max(this.#lastMs, atMs);
  }

  get lastMs(): number {
    return this.#lastMs;
  }

  get firstMs(): number {
    return this.#firstMs;
  }

  /** The last second with a log line that is not later than `atMs`; null if the log begins later. */
  lastUpTo(atMs: number): number | null {
    return this.#nearest(atMs, -1);
  }

  isIn(fromMs: number, toMs: number): boolean {
    const next = this.#nearest(Math.max(fromMs, this.#firstMs), 1);
    return next !== null && next <= toMs;
  }

  /**
   * Returns the longest gap in the log that overlaps the given interval. Null if that gap is shorter than `leastMs` or
   * the log does not cover the interval.
   */
  silence(fromMs: number, toMs: number, leastMs: number): { readonly fromMs: number; readonly toMs: number } | null {
    if (fromMs > this.#lastMs || toMs < this.#firstMs) return null;
    let longest: { fromMs: number; toMs: number } | null = null;
    const first = this.#nearest(Math.max(fromMs, this.#firstMs), 1);
    if (first === null) return null;
    let last = this.#nearest(first - 1000, -1) ?? first;
    for (let atMs: number | null = first; atMs !== null; atMs = this.#nearest(atMs + 1000, 1)) {
      if (atMs - last >= leastMs && (longest === null || atMs - last > longest.toMs - longest.fromMs))
        longest = { fromMs: last, toMs: atMs };
      last = atMs;
      if (atMs > toMs) break;
    }
    return longest;
  }

  /**
   * Returns the start of the nearest second that has a log line, searching forwards or backwards from the second of
   * `fromMs`.
   */
  #nearest(fromMs: number, step: 1 | -1): number | null {
    if (this.#sortedHours.length !== this.#hours.size)
      this.#sortedHours = [...this.#hours.keys()].sort((a, b) => a - b);
    const hours = this.#sortedHours;
    const second = Math.floor(fromMs / 1000);
    const startHour = Math.floor(second / secondsPerHour);
    const start =
      step === 1
        ? binarySearchFirstIndex(hours, (hour) => hour >= startHour)
        : binarySearchFirstIndex(hours, (hour) => hour > startHour) - 1;
    for (let i = start; i >= 0 && i < hours.length; i += step) {
      const begin = hours[i]! * secondsPerHour;
      const bits = this.#hours.get(hours[i]!)!;
      const from = Math.min(Math.max(second - begin, 0), secondsPerHour - 1);
      for (let within = from; within >= 0 && within < secondsPerHour; within += step)
        if ((bits[within >> 3]! & (1 << (within & 7))) !== 0) return (begin + within) * 1000;
    }
    return null;
  }
}
