/** The `source` of the log entries that record what the lab did and observed. */
export const labSource = 'lab';

/** One row of the merged log: a line of a server with its stack trace, or an event of the lab. */
export interface MergedLogEntry {
  /** The name of a process, or `labSource`. */
  readonly source: string;
  /** The file, relative to the scenario's folder, and the line in it. Together they identify the entry. */
  readonly file: string;
  readonly line: number;
  /** The entry's time, converted to the timeline's clock. */
  readonly atMs: number;
  /** True if the log has only whole seconds, so that the entry may be up to a second later. */
  readonly isCoarse?: boolean;
  readonly level: 'info' | 'warn' | 'error';
  readonly text: string;
  /** The fields of a JSON line, with its text in `msg`. */
  readonly fields?: Readonly<Record<string, unknown>>;
  readonly meaning?: LogLineMeaning;
}

/** The interpretation of a recognized log line. */
export interface LogLineMeaning {
  /**
   * The category of the line:
   * - `truncation`: the broker removed the end of its log.
   * - `trace`: one of the lines that a known cause of message loss leaves in the log.
   * - `decision`: a server acts on a role or a SyncStateSet.
   * - `symptom`: a problem that the `explain` command recognizes.
   * - `routine`: recognized, but normal in a healthy cluster.
   */
  readonly kind: 'truncation' | 'trace' | 'decision' | 'symptom' | 'routine';
  readonly note: string;
  /** A key for detecting repeats: entries from one source with the same topic count as repetitions. */
  readonly topic?: string;
  /** The severity of a trace or symptom. A lower number is more severe. */
  readonly rank?: number;
  /** For a truncation: where the log ended before and after it. */
  readonly cut?: { readonly fromOffset: number; readonly toOffset: number };
  /**
   * Present if the line reports a new master. If `master` is absent, the new master is the server that wrote the line.
   */
  readonly election?: { readonly master?: string; readonly epoch: number };
  /** True if the server that wrote the line becomes a slave. */
  readonly isDemotion?: true;
  /** The broker with which a controller has lost contact. */
  readonly lostBroker?: string;
  /** The SyncStateSet that a master asks for. */
  readonly askedSet?: readonly string[];
}

export function entryId({ file, line }: Pick<MergedLogEntry, 'file' | 'line'>): string {
  return `${file}:${line}`;
}
