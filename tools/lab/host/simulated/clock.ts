import promises from 'node:timers/promises';
import { replaceProperties } from './replace.ts';

/** The wall clock at the start of every simulation. It is in the past, so that real files count as new. */
export const epochMs = Date.UTC(2025, 0, 1);

/**
 * Returns the rounding step, in ms, for a timer with this delay. The timer expires at the next multiple of that step,
 * so that many timers expire in the same step of the simulator.
 */
export type TimerRounding = (delayMs: number) => number;

const fineGrid: TimerRounding = (delayMs) => [50, 25, 10, 5].find((ms) => ms <= delayMs) ?? 1;

/** The clock and the timers of the lab's thread during a simulation. */
export class SimulatedClock {
  /** The simulated time since the simulation began. */
  elapsedMs = 0;
  readonly timers = new Set<SimulatedTimer>();
  readonly #grid: TimerRounding;

  constructor(grid = fineGrid) {
    this.#grid = grid;
  }

  /** Waits for exactly `ms` of simulated time. Unlike an ordinary timer's, the expiry time is not rounded. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void new SimulatedTimer(this, resolve, { delayMs: ms, gridMs: 1, repeats: false }));
  }

  get nextTimerMs(): number {
    let least = Infinity;
    for (const { dueMs } of this.timers) least = Math.min(least, dueMs);
    return least;
  }

  runDueTimers(): void {
    for (const timer of this.timers) if (timer.dueMs <= this.elapsedMs) timer.expire();
  }

  /**
   * Replaces this thread's timers and clocks with simulated ones, and returns the functions that restore real time.
   * Simulated timers that are still pending after the restore never expire.
   */
  install(): (() => void)[] {
    const { clearTimeout: clearReal } = globalThis;
    const setter =
      (repeats: boolean) =>
      (action: (...args: unknown[]) => void, ms = 1, ...args: unknown[]) =>
        new SimulatedTimer(this, () => action(...args), { delayMs: ms >= 1 ? ms : 1, gridMs: this.#grid(ms), repeats });
    const clear = (timer: SimulatedTimer | NodeJS.Timeout) =>
      timer instanceof SimulatedTimer ? this.timers.delete(timer) : clearReal(timer);
    return [
      replaceProperties(globalThis, {
        setTimeout: setter(false),
        setInterval: setter(true),
        clearTimeout: clear,
        clearInterval: clear,
      }),
      replaceProperties(promises, { setTimeout: delay }),
      replaceProperties(Date, { now: () => epochMs + this.elapsedMs }),
      replaceProperties(performance, { now: () => this.elapsedMs }),
    ];
  }
}

interface Timing {
  readonly delayMs: number;
  readonly gridMs: number;
  readonly repeats: boolean;
}

class SimulatedTimer {
  dueMs = 0;
  /** The expiry time before rounding. An interval is rescheduled from this time, so that it keeps its rate. */
  #exactMs = 0;
  readonly #clock: SimulatedClock;
  readonly #action: () => void;
  readonly #timing: Timing;

  constructor(clock: SimulatedClock, action: () => void, timing: Timing) {
    this.#clock = clock;
    this.#action = action;
    this.#timing = timing;
    this.refresh();
  }

  refresh(fromMs = this.#clock.elapsedMs): this {
    const { delayMs, gridMs } = this.#timing;
    this.#exactMs = fromMs + delayMs;
    this.dueMs = Math.ceil(this.#exactMs / gridMs) * gridMs;
    this.#clock.timers.add(this);
    return this;
  }

  expire(): void {
    if (this.#timing.repeats) this.refresh(this.#exactMs);
    else this.#clock.timers.delete(this);
    this.#action();
  }

  unref(): this {
    return this;
  }

  [Symbol.dispose](): void {
    this.#clock.timers.delete(this);
  }
}

function delay(ms?: number, value?: unknown, { signal }: { readonly signal?: AbortSignal } = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, ms);
    const abort = () => {
      clearTimeout(timer);
      reject(new DOMException('The operation was aborted', 'AbortError'));
    };
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}
