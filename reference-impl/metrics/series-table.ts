import type { Labels, Series } from './families.ts';
import { Histogram } from './histogram.ts';

export interface CounterValue {
  value: number;
}

/** Labels of the series that absorbs everything beyond the cardinality limit, as named by OpenTelemetry. */
const overflow: Labels = { otel_metric_overflow: 'true' };

/** The time series of one metric, keyed by their label values. */
export class SeriesTable<T> {
  readonly #names: readonly string[];
  readonly #make: () => T;
  readonly #max: number;
  readonly #series = new Map<string, Series<T>>();

  /**
   * @param make creates the initial value of a series
   * @param max the cardinality limit, including the overflow series
   */
  constructor(names: readonly string[], make: () => T, max = Number.POSITIVE_INFINITY) {
    this.#names = names;
    this.#make = make;
    this.#max = max;
  }

  /** Returns the series for the given label values, which are in the order of the label names. Creates it if needed. */
  at(...values: readonly string[]): T {
    const key = values.join('\n');
    const known = this.#series.get(key);
    if (known !== undefined) return known.value;
    if (this.#series.size >= this.#max - 1) return this.#add('', overflow);
    return this.#add(key, Object.fromEntries(this.#names.map((name, i) => [name, values[i]!])));
  }

  all(): Series<T>[] {
    return [...this.#series.values()];
  }

  #add(key: string, labels: Labels): T {
    const known = this.#series.get(key);
    if (known !== undefined) return known.value;
    const value = this.#make();
    this.#series.set(key, { labels, value });
    return value;
  }
}

export function counterTable(names: readonly string[], max?: number): SeriesTable<CounterValue> {
  return new SeriesTable(names, () => ({ value: 0 }), max);
}

export function histogramTable(
  bounds: readonly number[],
  names: readonly string[],
  max?: number,
): SeriesTable<Histogram> {
  return new SeriesTable(names, () => new Histogram(bounds), max);
}

export function counterSeries(table: SeriesTable<CounterValue>): Series<number>[] {
  return table.all().map(({ labels, value }) => ({ labels, value: value.value }));
}
