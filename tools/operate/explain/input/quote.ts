import { maskLogLine } from '../../../base/secrets.ts';

export interface QuotedLine {
  readonly file: string;
  readonly line: number;
  /** The message, without timestamp, thread name and secrets. */
  readonly text: string;
}

/** Log entries of one kind. Only the earliest is kept, so that memory does not grow with the log. */
export interface LogOccurrences {
  count: number;
  /** The time of the earliest entry; null if it has no timestamp. */
  atMs: number | null;
  lastMs: number | null;
  /** The lines to quote from the earliest entry. */
  places: readonly QuotedLine[];
  /** True if the entries have the same exception, but with different message texts. */
  varies?: boolean;
}

const quotedMax = 600;

/** Copies a string. In V8 a substring keeps its whole parent in memory, here a chunk of the log. */
export function detachedCopy(part: string): string {
  return Buffer.from(part).toString();
}

export function createQuotedLine(file: string, line: number, text: string): QuotedLine {
  return { file, line, text: detachedCopy(maskLogLine(text.slice(0, quotedMax)).trim()) };
}
