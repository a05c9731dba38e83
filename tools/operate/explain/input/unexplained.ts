import { detachedCopy, type Occurrences } from './quote.ts';

const kindsMax = 500;
/** Fewer texts from one site are kept apart, because the report has room to quote each. */
const varyingMin = 4;

interface Kind {
  readonly seen: Occurrences;
  /** Identifies where the entry's exception was thrown, whatever its text. Null without an exception. */
  readonly site: string | null;
}

/** The entries of one log level that match no signature, counted by kind. */
export class UnexplainedEntries {
  readonly #kinds = new Map<string, Kind>();

  get size(): number {
    return this.#kinds.size;
  }

  /** The counter for an entry, or null if there are too many kinds. Exceptions have room that other entries cannot use up. */
  counterOf(text: string, site: string | null): Occurrences | null {
    const key = this.size < kindsMax || this.#kinds.has(text) ? text : site;
    if (key === null) return null;
    if (!this.#kinds.has(key) && this.size < 2 * kindsMax) {
      const seen = { count: 0, atMs: null, lastMs: null, places: [], varies: key !== text };
      this.#kinds.set(detachedCopy(key), { seen, site: site && detachedCopy(site) });
    }
    return this.#kinds.get(key)?.seen ?? null;
  }

  /** Most frequent first. Exceptions from one site whose texts never repeat are one kind, since each may quote another id or name. */
  ranked(): Occurrences[] {
    const groups = Map.groupBy(this.#kinds, ([key, { seen, site }]) => (seen.count === 1 ? (site ?? key) : key));
    return Array.from(groups.values(), (own) => own.map(([, { seen }]) => seen))
      .flatMap((own) => (own.length < varyingMin ? own : own.reduce(merged)))
      .sort(byCount);
  }
}

export const byCount = (a: Occurrences, b: Occurrences): number => b.count - a.count;

function merged(a: Occurrences, b: Occurrences): Occurrences {
  const earlier = (b.atMs ?? Infinity) < (a.atMs ?? Infinity) ? b : a;
  const later = (b.lastMs ?? -Infinity) > (a.lastMs ?? -Infinity) ? b : a;
  return { ...earlier, count: a.count + b.count, varies: true, lastMs: later.lastMs };
}
