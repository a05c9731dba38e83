// matrix/violations/results.ndjson: what the scenarios of `@guide` reported on a server with each violation of the
// guide.
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { appendRecords, atLine, isRetracted, recordLines } from '../../../model/known-issues/record-lines.ts';

export const violationOutcomes = [
  'detected',
  /** A scenario failed, but the violated statement was not contradicted. */
  'misattributed',
  'inconclusive',
  'missed',
  'unobservable',
] as const;

const violationResult = z.strictObject({
  name: z.string(),
  statement: z.string(),
  /** Of the violation's changes. A result counts only for the violation as it was run. */
  hash: z.string(),
  outcome: z.enum(violationOutcomes),
  /** The scenarios that contradicted the statement: their hashes, by id. */
  detectedBy: z.record(z.string(), z.string()),
  reason: z.string().nullable(),
  commit: z.string().optional(),
});

export type ViolationResult = z.output<typeof violationResult>;

const resultsFile = path.join(projectRoot, 'matrix/violations/results.ndjson');

/** Every result, oldest first. */
export function violationResults(): ViolationResult[] {
  return recordLines(resultsFile)
    .filter((line) => !isRetracted(line))
    .map(({ number, value }) => atLine(resultsFile, number, () => violationResult.parse(value)));
}

/** The newest result of each violation, by its name. */
export function latestViolationResults(): Map<string, ViolationResult> {
  return new Map(violationResults().map((result) => [result.name, result]));
}

export function recordViolationResults(results: readonly ViolationResult[]): void {
  appendRecords(resultsFile, results);
}
