import type { Clock, Timer } from './clock.ts';

interface Due {
  atMs: number;
  /** Null for a one-shot timer. */
  readonly periodMs: number | null;
  readonly run: () => void;
}

/** A fake clock that advances only when a test calls `advance`. */
export class ManualClock implements Clock {
  #nowMs: number;
  readonly #due = new Set<Due>();

  constructor(startMs: number) {
    this.#nowMs = startMs;
  }

  nowMs(): number {
    return this.#nowMs;
  }

  after(delayMs: number, callback: () => void): Timer {
    return this.#add({ atMs: this.#nowMs + Math.max(1, delayMs), periodMs: null, run: callback });
  }

  every(periodMs: number, callback: () => void, firstMs = periodMs): Timer {
    return this.#add({ atMs: this.#nowMs + Math.max(1, firstMs), periodMs, run: callback });
  }

  /**
   * Advances the clock in one jump, as if the process had been paused. Each due timer fires once, in order, however
   * many periods have elapsed. To get many ticks, call this many times.
   */
  advance(ms: number): void {
    this.#nowMs += ms;
    const due = [...this.#due].filter(({ atMs }) => atMs <= this.#nowMs).sort((a, b) => a.atMs - b.atMs);
    for (const timer of due) {
      // An earlier callback may have cancelled this timer.
      if (!this.#due.has(timer)) continue;
      if (timer.periodMs === null) this.#due.delete(timer);
      else timer.atMs = this.#nowMs + timer.periodMs;
      timer.run();
    }
  }

  #add(due: Due): Timer {
    this.#due.add(due);
    return { cancel: () => void this.#due.delete(due) };
  }
}
