import type { LogLineSignature } from '../diagnosis/signatures.ts';
import type { LogActivity } from '../timeline/activity.ts';
import type { TimelineEventName } from '../timeline/event-lines.ts';
import { AdminTables } from './admin-tables.ts';
import type { SignatureEpisodes } from './episodes.ts';
import type { LoggedSettings } from './logged-settings.ts';
import { MarkHistory } from './mark-history.ts';
import type { QuotedLine } from './quote.ts';
import { RoutineEntries, UnexplainedEntries } from './unexplained.ts';

export interface LogEvent {
  readonly what: TimelineEventName;
  /** The line's timestamp, read as if it were UTC: logs do not name their time zone. */
  readonly atMs: number;
  readonly words: Readonly<Record<string, string>>;
  readonly source: string;
  readonly process: string;
  /**
   * Identifies the sequence of lines that this line belongs to; the lines of one stream are in chronological order. A
   * merged file has one stream for each line prefix.
   */
  readonly stream: string;
  readonly place: QuotedLine;
}

/**
 * The latest log line that matched a mark (a line that is not a fault, but is evidence about one), for one process and
 * one address.
 */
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
  readonly matches = new Map<LogLineSignature, SignatureEpisodes>();
  /**
   * An optional callback that receives every matching entry, whereas `matches` keeps only the first entry of each
   * episode.
   */
  onMatch: ((entry: MatchedEntry) => void) | null = null;
  /** The latest line of each mark, keyed by the mark's id and then by process and address. */
  readonly marks = new Map<string, Map<string, MarkLine>>();
  readonly history = new MarkHistory();
  /**
   * The settings that each process logged at its latest start, keyed by process, and the settings that `mqadmin`
   * printed, keyed by server address.
   */
  readonly settings = new Map<string, LoggedSettings>();
  readonly tables = new AdminTables();
  /** Entries that match no signature. `INFO` has only those with an exception. */
  readonly unexplained = {
    // The argument is the number of different texts from which an exception counts as one kind. It is higher for errors
    // and warnings, a few of which the report quotes individually; an exception at level INFO is reported only if it
    // repeats.
    ERROR: new UnexplainedEntries(4),
    WARN: new UnexplainedEntries(4),
    INFO: new UnexplainedEntries(2),
  };
  readonly routine = new RoutineEntries();
  /** Maps each standard log name, such as `store`, to the machines whose log of that name was read. */
  readonly sourcesByLog = new Map<string, Set<string>>();
  /** The formats of the timestamped lines. `release` is Apache RocketMQ's default format. */
  readonly formats = new Set<'release' | 'other'>();
  /** Messages about input that could not be read. */
  readonly problems: string[] = [];
  /** The archive members that were skipped because their names do not look like log file names. */
  readonly skipped: string[] = [];
  /** Files without a single log entry, exception or signature. */
  readonly unrecognized: string[] = [];
  /** True if an entry that matches no signature comes from a client other than Apache's Java remoting client. */
  hasOtherClient = false;
  recognizedFiles = 0;
  /** The number of log files that are empty. Archives are not counted. */
  emptyFiles = 0;
}
