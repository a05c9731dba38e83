import type { FragmentOccurrence, FragmentMatcher } from '../diagnosis/matcher.ts';
import { LogActivity } from '../timeline/activity.ts';
import { type EventLine, eventLines, type TimelineEventName } from '../timeline/event-lines.ts';
import { AdminTableReader } from './admin-tables.ts';
import { LogEntry } from './entry.ts';
import type { LogEvidence } from './evidence.ts';
import {
  parseAnyHeader,
  exceptionLinePattern,
  type LogLineHeader,
  parseDefaultHeader,
  unwrapLogLine,
} from './line-format.ts';
import { LoggedSettingsReader } from './logged-settings.ts';
import { detachedCopy, createQuotedLine } from './quote.ts';
import { logWriterNamed, type LogWriter, inferLogWriter } from './writers.ts';
import { restorePlainText } from './plain-text.ts';

/**
 * Maximum number of characters read from one line, because a damaged file may have no line breaks. A line that lists
 * 3000 epochs still fits.
 */
export const maxLogLineLength = 256 * 1024;
/**
 * Maximum number of line prefixes (container names or paths) distinguished in one file. Lines with further prefixes are
 * attributed to the file itself.
 */
const streamsMax = 2000;
const none: readonly FragmentOccurrence[] = [];
/**
 * Matches a stack frame or a class name in a message, but not a main class or provider in a script or configuration.
 */
const traceOfRocketMq = /(?:\bat |")org\.apache\.rocketmq\.[\w.$<>]+\(/;
/**
 * Whether a fragment match shows that the file is a log. A mark that is a single word, such as the name of a setting,
 * does not, because any document may contain that word.
 */
const indicatesLogContent = ({ hit }: FragmentOccurrence) => hit.signatures.length > 0 || hit.text.includes(' ');
const dayMs = 24 * 60 * 60 * 1000;

const eventsByInitial = Map.groupBy(Object.entries(eventLines) as [TimelineEventName, EventLine][], ([, { begins }]) =>
  begins.charCodeAt(0),
);

interface Log {
  readonly name: string;
  /** Name of the top folder, which contains all logs. */
  readonly top: string;
  readonly modified: Date;
}

/** The reading state for the lines that one process wrote. A merged file interleaves several such streams. */
interface Stream extends LogWriter {
  readonly id: string;
  readonly activity: LogActivity;
  readonly entry: LogEntry;
  readonly settings: LoggedSettingsReader;
  readonly tables: AdminTableReader;
  /** Messages of repeating events that have already been recorded, so that each is recorded once. */
  readonly recorded: Set<string>;
  /** Cache of the last timestamp, as text and parsed: most lines have the same timestamp as the previous line. */
  time: string;
  timeMs: number;
}

export class LogReader {
  line = 0;
  readonly #log: Log;
  readonly #matcher: FragmentMatcher;
  readonly #evidence: LogEvidence;
  readonly #streams = new Map<string, Stream>();
  #fileStream: Stream | undefined;
  #rest = '';
  #endedWithCr = false;
  #isRecognized = false;
  #hasTruncated = false;

  constructor(log: Log, matcher: FragmentMatcher, evidence: LogEvidence) {
    this.#log = log;
    this.#matcher = matcher;
    this.#evidence = evidence;
  }

  take(chunk: string): void {
    const text = this.#endedWithCr && chunk.startsWith('\n') ? chunk.slice(1) : chunk;
    this.#endedWithCr = chunk.endsWith('\r');
    const lines = text.includes('\r') ? text.replaceAll(/\r\n?/g, '\n') : text;
    // The unfinished line is completed separately, because joining it to the chunk would copy the chunk.
    const cut = lines.indexOf('\n') + 1;
    if (cut > 0) this.#readLines(this.#rest + lines.slice(0, cut));
    this.#readLines(this.#rest + lines.slice(cut));
  }

  end(): void {
    if (this.#rest !== '') this.take('\n');
    for (const { entry } of this.#streams.values()) entry.close();
    if (this.#isRecognized) this.#evidence.recognizedFiles++;
    else if (this.line > 0) this.#evidence.unrecognized.push(this.#log.name);
  }

  #readLines(text: string): void {
    const plain = restorePlainText(text);
    const found = this.#matcher.find(plain);
    let start = 0;
    let next = 0;
    for (let end = plain.indexOf('\n'); end >= 0; start = end + 1, end = plain.indexOf('\n', start)) {
      const first = next;
      while (next < found.length && found[next]!.at < end) next++;
      this.#read(plain.slice(start, end), next === first ? none : found.slice(first, next));
    }
    // Keep one character more than `maxLogLineLength`, so that an overlong line can be detected.
    this.#rest = plain.slice(start, start + maxLogLineLength + 1);
  }

  #read(whole: string, found: readonly FragmentOccurrence[]): void {
    this.line++;
    const isCut = whole.length > maxLogLineLength;
    const text = isCut ? whole.slice(0, maxLogLineLength) : whole;
    const fileStream = (this.#fileStream ??= this.#stream('', inferLogWriter(this.#log.name, this.#log.top)));
    const header = parseDefaultHeader(text);
    if (header !== null || text.startsWith('\t')) return this.#add(fileStream, text, header, found, isCut);
    const { text: inner, container, path } = unwrapLogLine(text);
    const stream = this.#prefixed(container, path) ?? fileStream;
    for (const line of inner.split(/\r?\n/)) {
      // Search the unwrapped text again, because JSON escapes can hide a fragment.
      const hits = text.startsWith('{') ? this.#matcher.find(line) : found;
      this.#add(stream, line, line.startsWith('\t') ? null : parseAnyHeader(line), hits, isCut);
    }
  }

  #add(
    stream: Stream,
    text: string,
    header: LogLineHeader | null,
    hits: readonly FragmentOccurrence[],
    isCut: boolean,
  ): void {
    const { entry } = stream;
    if (header !== null) {
      const atMs = this.#timeOf(header, stream);
      const isEvent = atMs !== null && this.#recordEvent(text, header.length, atMs, stream);
      if (isCut) this.#noteTruncated(text.slice(header.length));
      stream.settings.takeLogged(text, header.length, this.line, atMs);
      entry.open(isEvent ? 'event' : header.level, atMs, header.length);
      this.#isRecognized = true;
    } else if (!text.startsWith('\t') && exceptionLinePattern.test(text) && !entry.takesException(text)) {
      entry.open('ERROR', null, 0);
      this.#isRecognized = true;
    } else if (!text.startsWith('\t')) {
      const part = stream.tables.take(text.trim(), this.line);
      if (part === 'heading') entry.open(null, null, 0);
      if (part !== null || stream.settings.takePrinted(text.trim(), this.line)) this.#isRecognized = true;
    }
    // A single fragment or RocketMQ stack frame is enough to recognize the file as a log, because people paste
    // arbitrary parts of stack traces.
    this.#isRecognized ||= hits.some(indicatesLogContent) || traceOfRocketMq.test(text);
    entry.add(text, this.line, hits);
  }

  #prefixed(container: string | undefined, path: string | undefined): Stream | undefined {
    const prefix = container ?? path;
    if (prefix === undefined) return undefined;
    const known = this.#streams.get(prefix);
    if (known !== undefined || this.#streams.size > streamsMax) return known;
    const name = detachedCopy(prefix);
    return this.#stream(name, path === undefined ? logWriterNamed(name) : inferLogWriter(name, this.#log.top));
  }

  #stream(prefix: string, writer: LogWriter): Stream {
    const { activity: activities, sourcesByLog } = this.#evidence;
    const activity = activities.get(writer.process) ?? new LogActivity();
    activities.set(writer.process, activity);
    if (writer.log !== null)
      sourcesByLog.set(writer.log, (sourcesByLog.get(writer.log) ?? new Set()).add(writer.source));
    const entry = new LogEntry(this.#log.name, writer.process, this.#evidence);
    const settings = new LoggedSettingsReader(this.#log.name, writer.process, this.#evidence.settings);
    const tables = new AdminTableReader(this.#log.name, this.#evidence.tables);
    const id = `${this.#log.name}\n${prefix}`;
    const stream = {
      ...writer,
      id,
      activity,
      entry,
      settings,
      tables,
      recorded: new Set<string>(),
      time: '',
      timeMs: 0,
    };
    this.#streams.set(prefix, stream);
    return stream;
  }

  /**
   * Reports a truncated line, at most once per file. Only a timeline event is reported, because servers also log whole
   * tables on one line, and truncating those does not matter.
   */
  #noteTruncated(message: string): void {
    const matters = eventsByInitial.get(message.charCodeAt(0))?.some(([, { begins }]) => message.startsWith(begins));
    if (!matters || this.#hasTruncated) return;
    this.#hasTruncated = true;
    const where = `${this.#log.name}:${this.line}`;
    this.#evidence.problems.push(`${where} is longer than ${maxLogLineLength} characters: only its beginning was read`);
  }

  /** Returns null if the line has no timestamp or an invalid one. */
  #timeOf({ time, ms, format }: LogLineHeader, stream: Stream): number | null {
    if (time === null) return null;
    if (time !== stream.time) {
      const timeMs = time.length > 12 ? Date.parse(`${time.replace(' ', 'T')}Z`) : this.#timeWithInferredDate(time);
      if (Number.isNaN(timeMs)) return null;
      stream.time = time;
      stream.timeMs = timeMs;
      stream.activity.note(timeMs);
      this.#evidence.formats.add(format);
    }
    return stream.timeMs + ms;
  }

  /** Completes a time without a date, assuming that it lies within the 24 hours before the file was last modified. */
  #timeWithInferredDate(time: string): number {
    const { modified } = this.#log;
    const modifiedMs = modified.getTime() - modified.getTimezoneOffset() * 60_000;
    const atMs = Date.parse(`${new Date(modifiedMs).toISOString().slice(0, 10)}T${time}Z`);
    return atMs > modifiedMs + 1000 ? atMs - dayMs : atMs;
  }

  /** Records the message that begins at `start` if it matches one of `eventLines`. Returns whether it matched. */
  #recordEvent(line: string, start: number, atMs: number, { source, process, id, recorded }: Stream): boolean {
    for (const [what, { begins, has, repeated, idle }] of eventsByInitial.get(line.charCodeAt(start)) ?? []) {
      if (!line.startsWith(begins, start)) continue;
      const message = line.slice(start).trimEnd();
      const found = has?.exec(message);
      if (found === null) continue;
      if (idle) return true;
      if (repeated) {
        const wording = found?.[0] ?? message;
        if (recorded.has(wording)) return true;
        recorded.add(detachedCopy(wording));
      }
      const words = Object.fromEntries(
        Object.entries(found?.groups ?? {}).map(([name, word]) => [name, detachedCopy(word)]),
      );
      const place = createQuotedLine(this.#log.name, this.line, message);
      this.#evidence.facts.push({ what, atMs, words, source, process, stream: id, place });
      return true;
    }
    return false;
  }
}
