import type { LogLineSignature } from '../diagnosis/signatures.ts';
import type { LogActivity } from '../timeline/activity.ts';
import type { EventName } from '../timeline/event-lines.ts';
import { AdminTables } from './admin-tables.ts';
import type { Episodes } from './episodes.ts';
import type { LoggedSettings } from './logged-settings.ts';
import { MarkHistory } from './mark-history.ts';
import type { QuotedLine } from './quote.ts';
import { RoutineEntries, UnexplainedEntries } from './unexplained.ts';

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

/** The latest line of a mark that one process wrote about one address. */
export interface MarkLine {
  readonly process: string;
  readonly atMs: number | null;
  readonly values: Readonly<Record<string, string>>;
  readonly place: QuotedLine;
}

/** An entry that matches a signature. `line` is its first line. */
export interface MatchedEntry {
  readonly file: string;
  readonly line: number;
  readonly signature: LogLineSignature;
  readonly values: Readonly<Record<string, string>>;
}

/** Everything retained from the logs, accumulated file by file. */
export class LogEvidence {
  readonly facts: LogEvent[] = [];
  /** The periods in which each process wrote log lines. */
  readonly activity = new Map<string, LogActivity>();
  readonly matches = new Map<LogLineSignature, Episodes>();
  /** For a reader that needs every match, whereas `matches` keeps only the first of each episode. */
  onMatch: ((entry: MatchedEntry) => void) | null = null;
  /** By the id of the mark, and then by process and address. */
  readonly marks = new Map<string, Map<string, MarkLine>>();
  readonly history = new MarkHistory();
  /** By process, the settings that it logged at its latest start; by address, those that `mqadmin` printed. */
  readonly settings = new Map<string, LoggedSettings>();
  readonly tables = new AdminTables();
  /** Entries that match no signature. `INFO` has only those with an exception. */
  readonly unexplained = {
    // The report quotes a few errors and warnings one by one, but an exception at level INFO only if it repeats.
    ERROR: new UnexplainedEntries(4),
    WARN: new UnexplainedEntries(4),
    INFO: new UnexplainedEntries(2),
  };
  readonly routine = new RoutineEntries();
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
  /** True if an entry that matches no signature comes from a client other than Apache's Java remoting client. */
  hasOtherClient = false;
  recognizedFiles = 0;
  /** The number of logs, excluding archives, without any line. */
  emptyFiles = 0;
}
