import {
  type GreaterThanOperands,
  candidateConditions,
  operandDifference,
  entryPatternsOf,
  type LogFragment,
  type LogLineSignature,
} from '../diagnosis/signatures.ts';
import { detachedCopy, type LogOccurrences, type QuotedLine } from './quote.ts';

/** Occurrences of a signature that one process logged about one address, without a long pause. */
export interface Episode extends LogOccurrences {
  readonly process: string;
  /** Named groups of the signature's pattern, in the earliest entry. */
  values: Readonly<Record<string, string>>;
  /**
   * The text fragment that the episode's earliest log entry matched. The fields `release` and `isOtherClient` describe
   * the program that logged that entry.
   */
  fragment: LogFragment;
  release: string | null;
  isOtherClient: boolean;
  /** The highest retry count that any entry reports. */
  attempts: number;
  /** One example line for each kind of exception or response in the episode's entries. */
  readonly reasons: Map<string, QuotedLine>;
  /**
   * `unanswered` if any entry has an exception without a response; otherwise `answered` if any quotes a response;
   * otherwise null.
   */
  reply: 'answered' | 'unanswered' | null;
  /**
   * The ids of the signatures that, in every entry of the episode, match a line below this signature's line, such as a
   * nested exception. Null until the first entry is recorded.
   */
  below: readonly string[] | null;
  /**
   * The ids of the other signatures that match anywhere in any of the episode's entries, such as the signature of a
   * nested exception.
   */
  readonly beside: Set<string>;
  /** True if every entry has an exception below the matching line that no signature recognizes. */
  hasUnknownReason: boolean;
  /** True if any entry has an exception below the matching line that no start or stop of a server explains. */
  hasUnexpectedException: boolean;
  /**
   * The file and line at which the episode's latest entry begins. It is used to order that entry among lines with the
   * same timestamp.
   */
  lastLine?: { readonly file: string; readonly line: number };
  /** Those `entry` patterns of the signature's candidate causes that have matched every log entry of the episode. */
  readonly inEveryEntry: Map<string, RegExp>;
  /**
   * Those `greater` conditions of the signature's candidate causes that were false for at least one log entry of the
   * episode.
   */
  readonly contradicted: Set<GreaterThanOperands>;
}

/**
 * A gap longer than this starts a new episode. It exceeds the servers' slowest periodic check, which runs once a
 * minute.
 */
const pauseMs = 90_000;
/**
 * The maximum number of episodes of one signature. Further occurrences are added to existing episodes, so that memory
 * does not grow with the log.
 */
const episodesMax = 2000;

/** All occurrences of one signature. */
export class SignatureEpisodes {
  readonly all: Episode[] = [];
  readonly #latest = new Map<string, Episode>();
  readonly #patterns: ReadonlyMap<string, RegExp>;
  readonly #comparisons: readonly GreaterThanOperands[];

  constructor(signature: LogLineSignature) {
    this.#comparisons = candidateConditions(signature).flatMap(({ greater }) =>
      greater === undefined ? [] : [greater],
    );
    this.#patterns = new Map(entryPatternsOf(signature).map((source) => [source, new RegExp(source)]));
  }

  /**
   * Evaluates the `greater` conditions on the values of one log entry, and records in the episode those that are false.
   */
  compare({ contradicted }: Episode, values: Episode['values']): void {
    for (const comparison of this.#comparisons)
      if (operandDifference(comparison, values) <= 0) contradicted.add(comparison);
  }

  /**
   * Returns the episode to which a log entry belongs, creating it if necessary. Entries without a timestamp never share
   * an episode with those that have one.
   */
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
