// Retracts and corrects published records, and lists those changes.
import { globSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { failoverSchema } from '../../model/known-issues/failovers.ts';
import {
  amendmentOf,
  appendRecords,
  withErrorLocation,
  isRetracted,
  recordFilePatterns,
  recordLines,
} from '../../model/known-issues/record-lines.ts';
import { parseRecordedResult } from '../../model/known-issues/recorded-results.ts';
import { searchSchema } from '../../model/known-issues/searches.ts';
import { costRecordSchema, eventRecordSchema } from '../../model/comparison/records.ts';
import { simulationSchema } from '../../model/known-issues/simulations.ts';
import { markdownText } from '../../suite/report/text/markdown.ts';

const readers: Readonly<Record<string, (value: object) => unknown>> = {
  'matrix/comparison/costs.ndjson': (value) => costRecordSchema.parse(value),
  'matrix/comparison/events.ndjson': (value) => eventRecordSchema.parse(value),
  'matrix/failovers.ndjson': (value) => failoverSchema.parse(value),
  'matrix/searches.ndjson': (value) => searchSchema.parse(value),
  'matrix/simulations.ndjson': (value) => simulationSchema.parse(value),
};

/**
 * Appends a correction or retraction of a published record. If the arguments are invalid, it throws `SetupError` and
 * writes nothing.
 * @param place a file relative to `root`, a colon, and a line number
 * @param json the corrected fields. Without them, the record is retracted.
 */
export function amendPublishedRecord(place: string, reason: string, json?: string, root = projectRoot): void {
  const [name = '', number] = path.normalize(place).split(':');
  const file = path.join(root, name);
  const lines = globSync(recordFilePatterns, { cwd: root }).includes(name) ? recordLines(file) : [];
  const line = lines.find((line) => line.number === Number(number) && !('run' in line.value));
  if (line === undefined)
    throw new SetupError(`"${place}" is not the line of a result. Specify one such as matrix/failovers.ndjson:12.`);
  if (isRetracted(line)) throw new SetupError(`${place} is retracted already.`);
  if (reason.trim() === '') throw new SetupError(`Specify the reason after ${place}.`);
  const set = withErrorLocation(`With this correction, ${name}`, line.number, () => {
    if (json === undefined) return undefined;
    const given = { ...(JSON.parse(json) as Record<string, unknown>) };
    if (Object.keys(given).length === 0) throw new Error('specify fields such as {"stopped":"unknown"}');
    (readers[name] ?? parseRecordedResult)({ ...line.value, ...given });
    return given;
  });
  appendRecords(file, [amendmentOf(line, { reason, set })]);
}

/** Returns a Markdown table of all corrections and retractions, with one row for each file and reason. */
export function amendmentsTable(root = projectRoot): string[] {
  const rows = globSync(recordFilePatterns, { cwd: root })
    .sort()
    .flatMap((name) => {
      const all = recordLines(path.join(root, name)).flatMap(({ amendments }) => amendments);
      const byReason = Map.groupBy(all, ({ reason, set }) => `${set ? 'Corrected' : 'Retracted'}: ${reason}`);
      return Array.from(byReason, ([why, amendments]) => [
        `\`${name}\``,
        amendments.map(({ amends }) => amends).join(', '),
        markdownText(why),
      ]);
    });
  return markdownTable(['File', 'Lines', 'Reason'], rows);
}
