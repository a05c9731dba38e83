/** The source of the entries in which the lab tells what it did and saw. */
export const labSource = 'lab';

/** One row of the merged log: a line of a server with its stack trace, or an event of the lab. */
export interface Entry {
  /** The name of a process, or `labSource`. */
  readonly source: string;
  /** The file, relative to the scenario's folder, and the line in it. Together they identify the entry. */
  readonly file: string;
  readonly line: number;
  /** On the timeline's clock. */
  readonly atMs: number;
  /** True if the log has only whole seconds, so that the entry may be up to a second later. */
  readonly isCoarse?: boolean;
  readonly level: 'info' | 'warn' | 'error';
  readonly text: string;
  /** The fields of a JSON line, with its text in `msg`. */
  readonly fields?: Readonly<Record<string, unknown>>;
  readonly meaning?: Meaning;
}

/** What a recognized line says. */
export interface Meaning {
  /**
   * - `truncation`: the broker removed the end of its log.
   * - `trace`: a line of the sequence that a known cause of loss leaves.
   * - `decision`: a server acts on a role or a SyncStateSet.
   * - `symptom`: a fault that `explain` knows.
   * - `routine`: recognized, but usual in a healthy cluster.
   */
  readonly kind: 'truncation' | 'trace' | 'decision' | 'symptom' | 'routine';
  readonly note: string;
  /** Entries of one source with the same topic repeat each other. */
  readonly topic?: string;
  /** For a trace or symptom: lower is graver. */
  readonly rank?: number;
  /** For a truncation: where the log ended before and after it. */
  readonly cut?: { readonly fromOffset: number; readonly toOffset: number };
  /** A new master. Without a name, it is the source. */
  readonly election?: { readonly master?: string; readonly epoch: number };
  /** The source becomes a slave. */
  readonly isDemotion?: true;
  /** The broker that a controller has lost. */
  readonly lostBroker?: string;
  /** The SyncStateSet that a master asks for. */
  readonly askedSet?: readonly string[];
}

export function entryId({ file, line }: Pick<Entry, 'file' | 'line'>): string {
  return `${file}:${line}`;
}
