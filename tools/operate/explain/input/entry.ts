import type { FragmentHit, FragmentOccurrence } from '../diagnosis/matcher.ts';
import type { LogFragment, LogLineSignature, LogMark } from '../diagnosis/signatures.ts';
import { type Episode, SignatureEpisodes } from './episodes.ts';
import type { LogEvidence, MarkLine } from './evidence.ts';
import { exceptionLinePattern, type LogEntryLevel } from './line-format.ts';
import { detachedCopy, createQuotedLine, type LogOccurrences, type QuotedLine } from './quote.ts';
import {
  hasUnexpectedException,
  isFromOtherClient,
  hasExceptionOrResponse,
  namesException,
  normalizeReasonLine,
  releaseInStackTrace,
  serverResponsePattern,
} from './reasons.ts';
import type { ExceptionOrigin } from './unexplained.ts';

/** The most lines in one entry. Further lines start a new entry. */
const linesMax = 300;
/** Patterns are matched against this many characters of a line. */
const matchedMax = 4000;
/** The maximum number of log lines that are kept for each mark. */
const markLinesMax = 500;
/** The maximum number of different kinds of exceptions and responses that are kept for each episode. */
const reasonsMax = 8;
const retryNumber = /\bretry ?(?:times|count) ?[:=] ?(\d{1,9})\b/i;

interface FragmentMatch {
  /** The index of the line that has the fragment. */
  readonly index: number;
  readonly fragment: LogFragment;
  readonly found: RegExpExecArray | undefined;
}

/**
 * The level at which an entry is reported if no signature explains it. An `event` (a line of the timeline) is reported
 * only if it has an unexpected exception, and an entry with null is never reported.
 */
type EntryLevel = LogEntryLevel | 'event' | null;

/** The current log entry: a line and its stack trace. One instance is reused for all entries of a stream. */
export class LogEntry {
  readonly #file: string;
  readonly #process: string;
  readonly #evidence: LogEvidence;
  /** Only the first `#length` items belong to the current entry. */
  readonly #lines: string[] = [];
  readonly #numbers: number[] = [];
  #length = 0;
  /** Each distinct fragment found, with the index of its first line. */
  #hits: { readonly hit: FragmentHit; readonly index: number }[] = [];
  #level: EntryLevel = null;
  #atMs: number | null = null;
  #headerLength = 0;

  constructor(file: string, process: string, evidence: LogEvidence) {
    this.#file = file;
    this.#process = process;
    this.#evidence = evidence;
  }

  open(level: EntryLevel, atMs: number | null, headerLength: number): void {
    this.close();
    this.#level = level;
    this.#atMs = atMs;
    this.#headerLength = headerLength;
  }

  /** Whether a line that names an exception belongs to this entry, and does not begin a stack trace of its own. */
  takesException(line: string): boolean {
    if (this.#length === 0) return false;
    return (
      (this.#length === 1 && this.#headerLength > 0) ||
      /^\s*(Caused by|Suppressed):/.test(line) ||
      this.#endsWithUnexplainedFailure()
    );
  }

  /**
   * Whether the entry's last line reports a failure without giving its reason, so that a following exception belongs to
   * it. This is needed for pasted lines, which have no header to mark the start of an entry.
   */
  #endsWithUnexplainedFailure(): boolean {
    const last = this.#hits.at(-1);
    // Ignore a trailing blank line. Mail programs, and converting line ends twice, put a blank line after each line.
    const end = this.#length - (this.#lines[this.#length - 1]!.trim() === '' ? 2 : 1);
    if (last === undefined || last.index !== end || this.#reasons().length > 0) return false;
    const isFailure = ({ vague, unreachable, impact }: LogLineSignature) =>
      impact !== 'start' && (vague === true || unreachable === true);
    // Check every signature of the fragment, because a specific signature can share it with a vague one, and matches
    // only if the exception is in the entry.
    return last.hit.signatures.some(({ owner }) => isFailure(owner));
  }

  add(line: string, number: number, hits: readonly FragmentOccurrence[]): void {
    if (this.#length === linesMax) this.open(null, this.#atMs, 0);
    for (const { hit } of hits)
      if (!this.#hits.some((known) => known.hit === hit)) this.#hits.push({ hit, index: this.#length });
    this.#lines[this.#length] = line.length > matchedMax ? line.slice(0, matchedMax) : line;
    this.#numbers[this.#length++] = number;
  }

  close(): void {
    const isExplained = this.#hits.length > 0 && this.#recordMatches();
    const level = isExplained || this.#length === 0 ? null : this.#reportedLevel();
    if (level !== null) this.#recordUnexplained(level);
    this.#length = 0;
  }

  #reportedLevel(): LogEntryLevel | null {
    if (this.#level !== 'event') return this.#level;
    return this.#reasons().some((at) => at > 0 && hasUnexpectedException(this.#lines[at]!)) ? 'ERROR' : null;
  }

  /** Records the matching signatures and marks, and returns whether a signature explains the entry. */
  #recordMatches(): boolean {
    const text = this.#length === 1 ? this.#lines[0]! : this.#lines.slice(0, this.#length).join('\n');
    const matched = new Map<LogLineSignature, FragmentMatch>();
    let isExplained = false;
    for (const { hit, index } of this.#hits) {
      for (const { owner, pattern } of hit.marks) {
        const found = pattern?.exec(text);
        if (found !== null) this.#recordMark(owner, index, found);
      }
      for (const { owner: signature, fragment, pattern } of hit.signatures) {
        const found = pattern?.exec(text);
        if (found === null) continue;
        if (!matched.has(signature)) matched.set(signature, { index, fragment, found });
        // A vague exception deep in a stack trace does not explain an unknown message above it.
        isExplained ||= index === 0 || signature.vague !== true;
        // Stop at the first matching signature, unless it is an `onlyAfterLoss` signature. That one may be dropped
        // later, so the next signature must count the entry too.
        if (signature.onlyAfterLoss !== true) break;
      }
    }
    this.#hits = [];
    const reasons = matched.size === 0 ? [] : this.#reasons();
    for (const [signature, { index, fragment, found }] of matched) {
      this.#evidence.onMatch?.({ file: this.#file, line: this.#numbers[0]!, signature, values: valuesOf(found) });
      const episodes = this.#evidence.matches.get(signature) ?? new SignatureEpisodes(signature);
      this.#evidence.matches.set(signature, episodes);
      const episode = episodes.at(this.#process, found?.groups?.address, this.#atMs, fragment);
      const row = found?.groups?.row === undefined ? index : lineIndexAt(text, found.index + found[0].length);
      if (this.#count(episode, row)) {
        const release = releaseInStackTrace(text);
        episode.values = valuesOf(found);
        episode.fragment = fragment;
        episode.release = release === null ? null : detachedCopy(release);
        episode.isOtherClient = isFromOtherClient(text);
      }
      if (this.#atMs === episode.lastMs) episode.lastLine = { file: this.#file, line: this.#numbers[0]! };
      episodes.compare(episode, found?.groups ?? {});
      episode.attempts = Math.max(episode.attempts, Number(retryNumber.exec(this.#lines[index]!)?.[1] ?? 0));
      // If the signature means that a server is unreachable, ignore a response on the matched line itself. That
      // response reports the failed connection, as a proxy's can, and does not come from the unreachable server.
      this.#recordReasons(episode, reasons, signature.unreachable === true ? index + 1 : index);
      const below = [...matched].flatMap(([{ id }, other]) => (other.index > index ? [id] : []));
      episode.below = episode.below?.filter((id) => below.includes(id)) ?? below;
      for (const other of matched.keys()) if (other !== signature) episode.beside.add(other.id);
      episode.hasUnknownReason &&= matched.size === 1 && (reasons.at(-1) ?? -1) > index;
      episode.hasUnexpectedException ||= reasons.some((at) => at > index && hasUnexpectedException(this.#lines[at]!));
      for (const [source, pattern] of episode.inEveryEntry)
        if (!pattern.test(text)) episode.inEveryEntry.delete(source);
    }
    return isExplained;
  }

  /**
   * Records the entry's exceptions and responses in the episode, and whether the remote server answered.
   * @param from the index of the first line on which a response counts as the remote server's answer
   */
  #recordReasons(episode: Episode, indexes: readonly number[], from: number): void {
    const innermost = indexes.at(-1);
    if (innermost === undefined) return;
    const isAnswered = indexes.some((index) => index >= from && serverResponsePattern.test(this.#lines[index]!));
    episode.reply = isAnswered && episode.reply !== 'unanswered' ? 'answered' : 'unanswered';
    for (const index of indexes) {
      const kind = normalizeReasonLine(this.#message(index));
      if (episode.reasons.size < reasonsMax && !episode.reasons.has(kind))
        episode.reasons.set(detachedCopy(kind), this.#placeOf(index));
    }
  }

  #recordMark({ id }: LogMark, index: number, found: RegExpExecArray | undefined): void {
    const line = { process: this.#process, atMs: this.#atMs, values: valuesOf(found), place: this.#placeOf(index) };
    this.#evidence.history.add(this.#process, id, line);
    const lines = this.#evidence.marks.get(id) ?? new Map<string, MarkLine>();
    this.#evidence.marks.set(id, lines);
    const key = `${this.#process}\n${found?.groups?.address ?? ''}`;
    const known = lines.get(key);
    if (known === undefined ? lines.size === markLinesMax : (known.atMs ?? -Infinity) > (this.#atMs ?? -Infinity))
      return;
    lines.set(detachedCopy(key), line);
  }

  #recordUnexplained(level: LogEntryLevel): void {
    const exception = this.#innermostException();
    if (level === 'INFO' && exception < 0) return this.#recordRoutine();
    const { text, origin } =
      exception < 0 ? { text: this.#messageKind(), origin: null } : this.#exceptionKind(exception, level);
    const seen = this.#evidence.unexplained[level].counterOf(text, origin);
    if (seen === null) return;
    if (seen.count === 0) this.#evidence.hasOtherClient ||= this.#lines.slice(0, this.#length).some(isFromOtherClient);
    this.#count(seen, 0);
  }

  #recordRoutine(): void {
    const seen = this.#evidence.routine.counterOf(() => this.#messageKind());
    if (seen !== null) this.#count(seen, 0);
  }

  /** The start of the log message without its numbers, at most up to column `end`. */
  #messageKind(end = Infinity): string {
    return this.#lines[0]!.slice(this.#headerLength, Math.min(end, this.#headerLength + 120))
      .replaceAll(/\d+/g, '0')
      .slice(0, 60);
  }

  #exceptionKind(index: number, level: LogEntryLevel): { text: string; origin: ExceptionOrigin } {
    const line = this.#lines[index]!;
    const name = exceptionLinePattern.exec(line)![1]!;
    const start = line.indexOf(name);
    const frame = index + 1 < this.#length ? /^\s*at \S+/.exec(this.#lines[index + 1]!)?.[0] : undefined;
    const message = this.#messageKind(index === 0 ? start : Infinity);
    // Leave out the log message at level INFO. Such an exception is reported only if it repeats, and a topic or an id
    // in the message would make the repetitions look different.
    const prefix = level === 'INFO' ? '' : message;
    const site = [name, serverResponsePattern.exec(line)?.[0], frame].join('\n');
    return {
      text: prefix + normalizeReasonLine(line.slice(start)).slice(0, 80),
      // A one-line entry has no stack frame, so its message stands in for the throw site.
      origin: { site, message: index === 0 && frame === undefined ? message : prefix },
    };
  }

  /** Returns the index of the line that names the entry's innermost exception, or -1 if there is none. */
  #innermostException(): number {
    let index = this.#length - 1;
    while (index >= 0 && !namesException(this.#lines[index]!)) index--;
    return index;
  }

  /** Counts an occurrence, and returns whether it is the earliest so far. Rotated files are not read in time order. */
  #count(seen: LogOccurrences, index: number): boolean {
    const atMs = this.#atMs;
    const isEarliest = seen.count++ === 0 || (atMs !== null && atMs < (seen.atMs ?? Infinity));
    if (atMs !== null && atMs > (seen.lastMs ?? -Infinity)) seen.lastMs = atMs;
    if (isEarliest) {
      seen.atMs = atMs;
      seen.places = this.#quote(index);
    }
    return isEarliest;
  }

  /** Returns the lines to quote: the line that matched, and the entry's last response and innermost exception. */
  #quote(index: number): QuotedLine[] {
    return [...new Set([index, ...this.#reasons()])].sort((a, b) => a - b).map((i) => this.#placeOf(i));
  }

  /** The indexes of the entry's last response and of its innermost exception, in ascending order. */
  #reasons(): number[] {
    const lines = this.#lines.slice(0, this.#length);
    const innermost = lines.findLastIndex(hasExceptionOrResponse);
    if (innermost < 0) return [];
    const response = lines.findLastIndex((line) => serverResponsePattern.test(line));
    return response < 0 || response >= innermost ? [innermost] : [response, innermost];
  }

  #message(index: number): string {
    return this.#lines[index]!.slice(index === 0 ? this.#headerLength : 0);
  }

  #placeOf(index: number): QuotedLine {
    return createQuotedLine(this.#file, this.#numbers[index]!, this.#message(index));
  }
}

function lineIndexAt(text: string, at: number): number {
  return text.slice(0, at).split('\n').length - 1;
}

function valuesOf(found: RegExpExecArray | undefined): Record<string, string> {
  const values = Object.entries<string | undefined>(found?.groups ?? {}).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, createQuotedLine('', 0, value).text] as const],
  );
  return Object.fromEntries(values);
}
