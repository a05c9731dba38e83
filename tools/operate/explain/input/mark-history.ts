import { tracedMarks } from '../../../model/known-issues/traces.ts';
import type { QuotedLine } from './quote.ts';

export interface TimedLine {
  readonly atMs: number | null;
  readonly place: QuotedLine;
}

/** The most lines that are kept of one mark and process. Beyond that, each line replaces the last. */
const linesMax = 1000;

/** The lines of the marks that traces refer to. Of a burst, one line per second is kept. */
export class MarkHistory {
  /** By process, and then by mark. */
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
