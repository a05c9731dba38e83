import path from 'node:path';
import { textFrom } from '../../lab/machine/file-part.ts';
import type { ScenarioEvidence } from '../report/evidence.ts';
import { parseLog } from '../report/logs/parse-log.ts';
import { logBytesMax, logStartOf } from '../report/logs/server-logs.ts';

/** The lines before the failure explain it, and a few lines after it show the effect. */
const linesBefore = 28;
const linesAfter = 6;
const lineLengthMax = 260;

/** The lines of a log around a time, for the draft of a bug report. Their times are in UTC. */
export function logExcerpt({ folder, timeline }: ScenarioEvidence, file: string, momentMs: number): string[] {
  const text = textFrom(path.join(folder, file), 0, logBytesMax);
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
