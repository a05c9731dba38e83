import { detachedCopy, type Occurrences } from './quote.ts';

const kindsMax = 500;

/** What identifies an exception, whatever its own text. */
export interface Origin {
  /** Its class, response code and first frame. */
  readonly site: string;
  /** The start of the log message. */
  readonly message: string;
}

interface Kind {
  readonly seen: Occurrences;
  /** The text of the first entry. */
  readonly text: string;
  /** Equal for entries with the same `Origin`, and null without an exception. */
  readonly family: string | null;
}

/** The entries of one log level that match no signature, counted by kind. */
export class UnexplainedEntries {
  readonly #kinds = new Map<string, Kind>();
  readonly #varyingMin: number;

  /** @param varyingMin the number of different texts from which an exception counts as one kind */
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
  counterOf(text: string, origin: Origin | null): Occurrences | null {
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
   * Most frequent first. Exceptions of one origin whose texts never repeat are one kind, since each may quote another
   * id or name.
   */
  ranked(): Occurrences[] {
    const groups = Map.groupBy(this.#kinds, ([key, { seen, family }]) => (seen.count === 1 ? (family ?? key) : key));
    return Array.from(groups.values(), (group) => group.map(([, { seen }]) => seen))
      .flatMap((variants) => (variants.length < this.#varyingMin ? variants : variants.reduce(merged)))
      .sort(byCount);
  }
}

export const byCount = (a: Occurrences, b: Occurrences): number => b.count - a.count;

function merged(a: Occurrences, b: Occurrences): Occurrences {
  const earlier = (b.atMs ?? Infinity) < (a.atMs ?? Infinity) ? b : a;
  const later = (b.lastMs ?? -Infinity) > (a.lastMs ?? -Infinity) ? b : a;
  return { ...earlier, count: a.count + b.count, varies: true, lastMs: later.lastMs };
}

/** Counting every line would slow down large logs, in which some routine line always repeats. */
const excerptEntriesMax = 1000;
const repeatsMin = 3;

/**
 * The unexplained entries without a warning or an exception. Someone who pastes an excerpt full of one such line asks
 * about that line.
 */
export class RoutineEntries {
  readonly #kinds = new UnexplainedEntries(Infinity);
  #count = 0;

  /** The counter for an entry, or null once the input is too long for an excerpt. */
  counterOf(kindOf: () => string): Occurrences | null {
    return ++this.#count > excerptEntriesMax ? null : this.#kinds.counterOf(kindOf(), null);
  }

  /** The kind that makes up most of an excerpt, or null. */
  dominant(): Occurrences | null {
    const [first] = this.#count > excerptEntriesMax ? [] : this.#kinds.ranked();
    return first !== undefined && first.count >= Math.max(repeatsMin, this.#count / 2) ? first : null;
  }
}
