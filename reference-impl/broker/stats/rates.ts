export type MessageTotals = Readonly<Record<'put' | 'getFound' | 'getMiss' | 'getTransferred', number>>;

interface Sample {
  readonly atMs: number;
  readonly totals: MessageTotals;
}

const samplesMax = 601;
const windowsSeconds = [10, 60, 600] as const;

/** Samples the message totals once a second, and computes from them the rates that GET_BROKER_RUNTIME_INFO reports. */
export class MessageRates {
  readonly #samples: Sample[] = [];

  sample(nowMs: number, totals: MessageTotals): void {
    this.#samples.push({ atMs: nowMs, totals });
    if (this.#samples.length > samplesMax) this.#samples.shift();
  }

  /** Rates per second over 10 s, 1 min and 10 min. Windows longer than the uptime are omitted. */
  of(amount: (totals: MessageTotals) => number): number[] {
    const last = this.#samples.at(-1);
    return windowsSeconds.flatMap((seconds) => {
      const first = this.#samples.at(-1 - seconds);
      if (last === undefined || first === undefined) return [];
      return [((amount(last.totals) - amount(first.totals)) * 1000) / (last.atMs - first.atMs)];
    });
  }
}
