import { tracedMarks } from '../../../model/known-issues/traces.ts';
import type { QuotedLine } from './quote.ts';

export interface TimedLine {
  readonly atMs: number | null;
  readonly place: QuotedLine;
}

/**
 * The maximum number of lines that are kept for one mark of one process. Beyond that, each new line replaces the last
 * one.
 */
const linesMax = 1000;

/**
 * Keeps the timed log lines of the marks that occur in loss traces (the line sequences that known causes of message
 * loss leave). From a burst of lines, only one per second is kept.
 */
export class MarkHistory {
  /** The kept lines, keyed by process and then by mark id. */
  readonly lines = new Map<string, Map<string, TimedLine[]>>();
  readonly #wanted = tracedMarks();

  add(process: string, mark: string, line: TimedLine): void {
    if (!this.#wanted.has(mark)) return;
    const byMark = this.lines.get(process) ?? new Map<string, TimedLine[]>();
    const lines = byMark.get(mark) ?? [];
    this.lines.set(process, byMark.set(mark, lines));
    const isBurst = line.atMs !== null && Math.abs(line.atMs - (lines.at(-1)?.atMs ?? Infinity)) < 1000;
    if (!isBurst) lines[Math.min(lines.length, linesMax - 1)] = line;
  }
}
