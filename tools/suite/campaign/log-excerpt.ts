import path from 'node:path';
import { readFileSlice } from '../../lab/machine/file-part.ts';
import type { ScenarioEvidence } from '../report/evidence.ts';
import { parseLog } from '../report/logs/parse-log.ts';
import { logBytesMax, logStartOf } from '../report/logs/server-logs.ts';

/** How many log lines to show before the failure, to explain it. `linesAfter` more lines show its effect. */
const linesBefore = 28;
const linesAfter = 6;
const lineLengthMax = 260;

/** Returns the lines of a log around a given time, for a draft bug report. Their timestamps are in UTC. */
export function logExcerpt({ folder, timeline }: ScenarioEvidence, file: string, momentMs: number): string[] {
  const text = readFileSlice(path.join(folder, file), 0, logBytesMax);
  const entries = parseLog(file, file, text, logStartOf(file, timeline) ?? momentMs);
  const later = entries.findIndex(({ atMs }) => atMs > momentMs);
  const middle = later === -1 ? entries.length : later;
  const linesOf = (from: number, to: number) =>
    entries
      .slice(Math.max(0, from), to)
      .flatMap((entry) =>
        `${new Date(entry.atMs).toISOString().slice(11, 23)} ${entry.level} ${entry.text}`.split('\n'),
      );
  const lines = [
    ...linesOf(middle - linesBefore, middle).slice(-linesBefore),
    ...linesOf(middle, middle + linesAfter).slice(0, linesAfter),
  ];
  return lines.map((line) => (line.length > lineLengthMax ? `${line.slice(0, lineLengthMax)} …` : line));
}
