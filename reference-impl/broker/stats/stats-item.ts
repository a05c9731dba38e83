export interface StatsSnapshot {
  readonly sum: number;
  /** The average amount per second. */
  readonly tps: number;
  /** The average amount per call of `add`. */
  readonly avgpt: number;
}

interface Sample {
  readonly atMs: number;
  readonly value: number;
  readonly times: number;
}

/** The windows of VIEW_BROKER_STATS_DATA, each with its sampling interval and the number of samples kept. */
export const statsWindows = {
  statsMinute: { everyMs: 10_000, keep: 7 },
  statsHour: { everyMs: 600_000, keep: 7 },
  statsDay: { everyMs: 3_600_000, keep: 25 },
} as const;

export type StatsWindow = keyof typeof statsWindows;

/** A counter with statistics over the last minute, hour and day (`StatsItem`). */
export class StatsItem {
  #value = 0;
  #times = 0;
  readonly #samples: Record<StatsWindow, Sample[]> = { statsMinute: [], statsHour: [], statsDay: [] };

  add(amount: number): void {
    this.#value += amount;
    this.#times += 1;
  }

  /**
   * Takes a sample for one window. Before the window's first sample, a sample of zero is inserted, dated one period
   * earlier.
   */
  sample(name: StatsWindow, nowMs: number): void {
    const samples = this.#samples[name];
    if (samples.length === 0) samples.push({ atMs: nowMs - statsWindows[name].everyMs, value: 0, times: 0 });
    samples.push({ atMs: nowMs, value: this.#value, times: this.#times });
    if (samples.length > statsWindows[name].keep) samples.shift();
  }

  snapshot(name: StatsWindow): StatsSnapshot {
    const first = this.#samples[name][0];
    const last = this.#samples[name].at(-1);
    if (first === undefined || last === undefined || last === first) return { sum: 0, tps: 0, avgpt: 0 };
    const sum = last.value - first.value;
    const times = last.times - first.times;
    return { sum, tps: (sum * 1000) / (last.atMs - first.atMs), avgpt: times === 0 ? 0 : sum / times };
  }
}
