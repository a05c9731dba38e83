import { quotableLine } from '../../../base/secrets.ts';

export interface QuotedLine {
  readonly file: string;
  readonly line: number;
  /** The message, without timestamp, thread name and secrets. */
  readonly text: string;
}

/** Log entries of one kind. Only the earliest is kept, so that memory does not grow with the log. */
export interface Occurrences {
  count: number;
  /** The time of the earliest entry; null if it has no timestamp. */
  atMs: number | null;
  lastMs: number | null;
  /** Lines of the earliest entry. */
  places: readonly QuotedLine[];
  /** True if the entries have one exception with different texts. */
  varies?: boolean;
}

const quotedMax = 600;

/** Copies a string. In V8 a substring keeps its whole parent in memory, here a chunk of the log. */
export function detachedCopy(part: string): string {
  return Buffer.from(part).toString();
}

export function placeOf(file: string, line: number, text: string): QuotedLine {
  return { file, line, text: detachedCopy(quotableLine(text.slice(0, quotedMax)).trim()) };
}
