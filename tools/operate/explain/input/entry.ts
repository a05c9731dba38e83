import { quotableLine } from '../../../base/secrets.ts';
import type { FragmentHit, FragmentOccurrence } from '../diagnosis/matcher.ts';
import type { LogLineSignature } from '../diagnosis/signatures.ts';
import type { LogEvidence, Occurrences, QuotedLine } from './evidence.ts';
import { exceptionLine, type Level } from './line-format.ts';

/** The most lines in one entry. Further lines start a new entry. */
const linesMax = 300;
/** Patterns are matched against this many characters of a line. */
const matchedMax = 4000;
const quotedMax = 600;
/** The most kinds of unexplained entries that are tracked per log level. */
const kindsMax = 500;
const minutesMax = 240;

/** Copies a string. In V8 a substring keeps its whole parent in memory, here a chunk of the log. */
export function detachedCopy(part: string): string {
  return Buffer.from(part).toString();
}

export function placeOf(file: string, line: number, text: string): QuotedLine {
  return { file, line, text: detachedCopy(quotableLine(text.slice(0, quotedMax)).trim()) };
}

/** The current log entry: a line and its stack trace. One instance is reused for all entries of a stream. */
export class LogEntry {
  readonly #file: string;
  readonly #evidence: LogEvidence;
  /** Only the first `#length` items belong to the current entry. */
  readonly #lines: string[] = [];
  readonly #numbers: number[] = [];
  #length = 0;
  /** Each distinct fragment found, with the index of its first line. */
  #hits: { readonly hit: FragmentHit; readonly index: number }[] = [];
  #level: Level = 'INFO';
  #atMs: number | null = null;
  #headerLength = 0;

  constructor(file: string, evidence: LogEvidence) {
    this.#file = file;
    this.#evidence = evidence;
  }

  open(level: Level, atMs: number | null, headerLength: number): void {
    this.close();
    this.#level = level;
    this.#atMs = atMs;
    this.#headerLength = headerLength;
  }

  /** Whether a line that names an exception belongs to this entry, and does not begin a stack trace of its own. */
  takesException(line: string): boolean {
    return (
      (this.#length === 1 && this.#headerLength > 0) || (this.#length > 0 && /^\s*(Caused by|Suppressed):/.test(line))
    );
  }

  add(line: string, number: number, hits: readonly FragmentOccurrence[]): void {
    if (this.#length === linesMax) this.open('INFO', this.#atMs, 0);
    for (const { hit } of hits)
      if (!this.#hits.some((known) => known.hit === hit)) this.#hits.push({ hit, index: this.#length });
    this.#lines[this.#length] = line.length > matchedMax ? line.slice(0, matchedMax) : line;
    this.#numbers[this.#length++] = number;
  }

  close(): void {
    const isExplained = this.#hits.length > 0 && this.#recordMatches();
    if (!isExplained && this.#level !== 'INFO' && this.#length > 0) this.#recordUnexplained(this.#level);
    this.#length = 0;
  }

  /** Records the matching signatures, and returns whether one explains the entry. */
  #recordMatches(): boolean {
    const text = this.#length === 1 ? this.#lines[0]! : this.#lines.slice(0, this.#length).join('\n');
    const matched: LogLineSignature[] = [];
    let isExplained = false;
    for (const { hit, index } of this.#hits) {
      for (const { signature, pattern } of hit.candidates) {
        const found = pattern?.exec(text);
        if (found === null) continue;
        if (!matched.includes(signature)) this.#recordMatch(signature, index, found?.groups);
        matched.push(signature);
        // A vague exception deep in a stack trace does not explain an unknown message above it.
        isExplained ||= index === 0 || signature.vague !== true;
        // A conditional signature may be dropped later, so the next candidate must count the entry too.
        if (signature.onlyAfterLoss !== true) break;
      }
    }
    this.#hits = [];
    return isExplained;
  }

  #recordMatch(signature: LogLineSignature, index: number, groups: Record<string, string | undefined> = {}): void {
    const { matches } = this.#evidence;
    let match = matches.get(signature);
    if (match === undefined) {
      match = { count: 0, atMs: null, lastMs: null, places: [], values: {}, minutes: new Set() };
      matches.set(signature, match);
    }
    if (this.#count(match, index)) {
      const values = Object.entries(groups).flatMap(([name, value]) =>
        value === undefined ? [] : [[name, placeOf('', 0, value).text] as const],
      );
      match.values = Object.fromEntries(values);
    }
    if (this.#atMs === null || match.minutes?.size === minutesMax) match.minutes = null;
    else match.minutes?.add(Math.floor(this.#atMs / 60_000));
  }

  #recordUnexplained(level: 'WARN' | 'ERROR'): void {
    const kinds = this.#evidence.unexplained[level];
    const kind = this.#lines[0]!.slice(this.#headerLength, this.#headerLength + 120)
      .replaceAll(/\d+/g, '0')
      .slice(0, 60);
    let seen = kinds.get(kind);
    if (seen === undefined) {
      if (kinds.size === kindsMax) return;
      kinds.set(detachedCopy(kind), (seen = { count: 0, atMs: null, lastMs: null, places: [] }));
    }
    this.#count(seen, 0);
  }

  /** Counts an occurrence, and returns whether it is the earliest so far. Rotated files are not read in time order. */
  #count(seen: Occurrences, index: number): boolean {
    const atMs = this.#atMs;
    const isEarliest = seen.count++ === 0 || (atMs !== null && atMs < (seen.atMs ?? Infinity));
    if (atMs !== null && atMs > (seen.lastMs ?? -Infinity)) seen.lastMs = atMs;
    if (isEarliest) {
      seen.atMs = atMs;
      seen.places = this.#quote(index);
    }
    return isEarliest;
  }

  /** The line that matched, and the innermost exception of the entry. */
  #quote(index: number): QuotedLine[] {
    const exception = this.#lines.slice(0, this.#length).findLastIndex((line) => exceptionLine.test(line));
    const indexes = [...new Set([index, exception])].filter((i) => i >= 0).sort((a, b) => a - b);
    return indexes.map((i) =>
      placeOf(this.#file, this.#numbers[i]!, this.#lines[i]!.slice(i === 0 ? this.#headerLength : 0)),
    );
  }
}
