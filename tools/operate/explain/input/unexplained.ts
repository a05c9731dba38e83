import { detachedCopy, type LogOccurrences } from './quote.ts';

const kindsMax = 500;

/** Identifies where an exception comes from, independently of the exception's message text. */
export interface ExceptionOrigin {
  /** The exception's class, response code and first stack frame. */
  readonly site: string;
  /** The start of the log message. */
  readonly message: string;
}

interface Kind {
  readonly seen: LogOccurrences;
  /** The text of the first entry. */
  readonly text: string;
  /** A key that is equal for entries with the same `ExceptionOrigin`; null if the entry has no exception. */
  readonly family: string | null;
}

/** The entries of one log level that match no signature, counted by kind. */
export class UnexplainedEntries {
  readonly #kinds = new Map<string, Kind>();
  readonly #varyingMin: number;

  /** @param varyingMin if an exception occurs with at least this many different texts, they are merged into one kind */
  constructor(varyingMin: number) {
    this.#varyingMin = varyingMin;
  }

  get size(): number {
    return this.#kinds.size;
  }

  /**
   * The counter for an entry, or null if the table is full. To bound memory, new exceptions are grouped by text at
   * first, by origin after `kindsMax` kinds, and by site alone after twice as many.
   */
  counterOf(text: string, origin: ExceptionOrigin | null): LogOccurrences | null {
    const family = origin && origin.message + origin.site;
    const keys = origin === null ? [text] : [text, family!, origin.site];
    const key = keys.find((key, i) => this.size < (i + 1) * kindsMax || this.#kinds.has(key));
    if (key === undefined) return null;
    let kind = this.#kinds.get(key);
    if (kind === undefined) {
      const seen = { count: 0, atMs: null, lastMs: null, places: [] };
      kind = { seen, text: detachedCopy(text), family: family && detachedCopy(family) };
      this.#kinds.set(detachedCopy(key), kind);
    }
    kind.seen.varies ||= text !== kind.text;
    return kind.seen;
  }

  /**
   * Returns the kinds of entries, most frequent first. Exceptions with the same origin whose texts never repeat are
   * merged into one kind, since each text may just quote a different id or name.
   */
  ranked(): LogOccurrences[] {
    const groups = Map.groupBy(this.#kinds, ([key, { seen, family }]) => (seen.count === 1 ? (family ?? key) : key));
    return Array.from(groups.values(), (group) => group.map(([, { seen }]) => seen))
      .flatMap((variants) => (variants.length < this.#varyingMin ? variants : variants.reduce(merged)))
      .sort(compareByCountDescending);
  }
}

export const compareByCountDescending = (a: LogOccurrences, b: LogOccurrences): number => b.count - a.count;

function merged(a: LogOccurrences, b: LogOccurrences): LogOccurrences {
  const earlier = (b.atMs ?? Infinity) < (a.atMs ?? Infinity) ? b : a;
  const later = (b.lastMs ?? -Infinity) > (a.lastMs ?? -Infinity) ? b : a;
  return { ...earlier, count: a.count + b.count, varies: true, lastMs: later.lastMs };
}

/**
 * The most entries that an input can have and still count as a pasted excerpt. Routine lines are not counted beyond
 * this: that would slow down large logs, in which some routine line always repeats.
 */
const excerptEntriesMax = 1000;
const repeatsMin = 3;

/**
 * Counts the unexplained entries that have neither a warning nor an exception. If a pasted excerpt consists mostly of
 * one such line, the user is asking about that line.
 */
export class RoutineEntries {
  readonly #kinds = new UnexplainedEntries(Infinity);
  #count = 0;

  /** The counter for an entry, or null once the input is too long for an excerpt. */
  counterOf(kindOf: () => string): LogOccurrences | null {
    return ++this.#count > excerptEntriesMax ? null : this.#kinds.counterOf(kindOf(), null);
  }

  /** Returns the kind of entry that makes up most of an excerpt, or null if there is none. */
  dominant(): LogOccurrences | null {
    const [first] = this.#count > excerptEntriesMax ? [] : this.#kinds.ranked();
    return first !== undefined && first.count >= Math.max(repeatsMin, this.#count / 2) ? first : null;
  }
}
