import type { LogLineSignature } from '../diagnosis/signatures.ts';
import type { LogActivity } from '../timeline/activity.ts';
import type { EventName } from '../timeline/event-lines.ts';

export interface QuotedLine {
  readonly file: string;
  readonly line: number;
  /** The message, without timestamp, thread name and secrets. */
  readonly text: string;
}

export interface LogEvent {
  readonly what: EventName;
  /** The line's timestamp, read as if it were UTC: logs do not name their time zone. */
  readonly atMs: number;
  readonly words: Readonly<Record<string, string>>;
  readonly source: string;
  readonly process: string;
  /** Lines with the same stream are in chronological order. A merged file has one stream per prefix. */
  readonly stream: string;
  readonly place: QuotedLine;
}

/** Log entries of one kind. Only the earliest is kept, so that memory does not grow with the log. */
export interface Occurrences {
  count: number;
  /** The time of the earliest entry; null if it has no timestamp. */
  atMs: number | null;
  lastMs: number | null;
  /** Lines of the earliest entry. */
  places: readonly QuotedLine[];
}

export interface SignatureMatch extends Occurrences {
  /** Named groups of the signature's pattern, in the earliest entry. */
  values: Readonly<Record<string, string>>;
  /** The minutes since the epoch in which the signature occurred; null if there are too many, or one is unknown. */
  minutes: Set<number> | null;
}

/** Everything retained from the logs, accumulated file by file. */
export class LogEvidence {
  readonly facts: LogEvent[] = [];
  /** The periods in which each process wrote log lines. */
  readonly activity = new Map<string, LogActivity>();
  readonly matches = new Map<LogLineSignature, SignatureMatch>();
  /** Entries that match no signature, keyed by their text with numbers masked. */
  readonly unexplained = { ERROR: new Map<string, Occurrences>(), WARN: new Map<string, Occurrences>() };
  /** By standard log name, such as `store`, the sources whose log of that name was read. */
  readonly sourcesByLog = new Map<string, Set<string>>();
  /** The formats of the timestamped lines. `release` is Apache RocketMQ's default format. */
  readonly formats = new Set<'release' | 'other'>();
  /** Messages about input that could not be read. */
  readonly problems: string[] = [];
  /** Members of archives whose names are not those of logs. */
  readonly skipped: string[] = [];
  /** Files without a single log entry, exception or signature. */
  readonly unrecognized: string[] = [];
  recognizedFiles = 0;
  /** The number of logs, excluding archives, without any line. */
  emptyFiles = 0;
}
