import {
  type Comparison,
  conditionsOf,
  differenceOf,
  entryPatternsOf,
  type LogFragment,
  type LogLineSignature,
} from '../diagnosis/signatures.ts';
import { detachedCopy, type Occurrences, type QuotedLine } from './quote.ts';

/** Occurrences of a signature that one process logged about one address, without a long pause. */
export interface Episode extends Occurrences {
  readonly process: string;
  /** Named groups of the signature's pattern, in the earliest entry. */
  values: Readonly<Record<string, string>>;
  /**
   * The fragment that the earliest entry matched. `release` and `isOtherClient` describe the program that logged that
   * entry.
   */
  fragment: LogFragment;
  release: string | null;
  isOtherClient: boolean;
  /** The highest retry count that any entry reports. */
  attempts: number;
  /** One line of each kind of exception or response in the entries. */
  readonly reasons: Map<string, QuotedLine>;
  /**
   * `unanswered` if any entry has an exception without a response; otherwise `answered` if any quotes a response;
   * otherwise null.
   */
  reply: 'answered' | 'unanswered' | null;
  /**
   * The ids of the signatures that match a later line of every entry, such as a nested exception. Null before the first
   * entry.
   */
  below: readonly string[] | null;
  /** The ids of other signatures in the same entries, such as that of a nested exception. */
  readonly beside: Set<string>;
  /** True if every entry has an exception below the matching line that no signature recognizes. */
  hasUnknownReason: boolean;
  /** True if any entry has an exception below the matching line that no start or stop of a server explains. */
  hasUnexpectedException: boolean;
  /** Where the entry at `lastMs` begins, which orders it among the lines of the same second. */
  lastLine?: { readonly file: string; readonly line: number };
  /** The `entry` patterns of the candidate causes that match every entry. */
  readonly inEveryEntry: Map<string, RegExp>;
  /** The comparisons of the candidate causes that the numbers of some entry contradict. */
  readonly contradicted: Set<Comparison>;
}

/**
 * A gap longer than this starts a new episode. It exceeds the servers' slowest periodic check, which runs once a
 * minute.
 */
const pauseMs = 90_000;
/** Beyond this limit, occurrences are added to existing episodes, so that memory does not grow with the log. */
const episodesMax = 2000;

/** All occurrences of one signature. */
export class Episodes {
  readonly all: Episode[] = [];
  readonly #latest = new Map<string, Episode>();
  readonly #patterns: ReadonlyMap<string, RegExp>;
  readonly #comparisons: readonly Comparison[];

  constructor(signature: LogLineSignature) {
    this.#comparisons = conditionsOf(signature).flatMap(({ greater }) => (greater === undefined ? [] : [greater]));
    this.#patterns = new Map(entryPatternsOf(signature).map((source) => [source, new RegExp(source)]));
  }

  /** Records which comparisons the values of one entry contradict. */
  compare({ contradicted }: Episode, values: Episode['values']): void {
    for (const comparison of this.#comparisons) if (differenceOf(comparison, values) <= 0) contradicted.add(comparison);
  }

  /** Returns the episode to which an entry belongs. Entries without a time have episodes of their own. */
  at(process: string, address: string | undefined, atMs: number | null, fragment: LogFragment): Episode {
    const key = `${process}\n${address ?? ''}\n${atMs === null}`;
    const latest = this.#latest.get(key);
    if (latest !== undefined && (atMs === null || (atMs >= latest.atMs! - pauseMs && atMs <= latest.lastMs! + pauseMs)))
      return latest;
    if (this.all.length === episodesMax) return latest ?? this.all.at(-1)!;
    const episode: Episode = {
      count: 0,
      atMs: null,
      lastMs: null,
      places: [],
      process,
      values: {},
      fragment,
      release: null,
      isOtherClient: false,
      attempts: 0,
      reasons: new Map(),
      reply: null,
      below: null,
      beside: new Set<string>(),
      hasUnknownReason: true,
      hasUnexpectedException: false,
      inEveryEntry: new Map(this.#patterns),
      contradicted: new Set(),
    };
    this.all.push(episode);
    this.#latest.set(detachedCopy(key), episode);
    return episode;
  }
}
