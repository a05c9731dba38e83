// matrix/violations/results.ndjson: what the scenarios of `@guide` reported on a server with each violation of the
// guide.
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../../base/paths/project-root.ts';
import {
  appendRecords,
  withErrorLocation,
  isRetracted,
  recordLines,
} from '../../../model/known-issues/record-lines.ts';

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
  /** A hash of the violation's changes. A result is valid only for the version of the violation that was run. */
  hash: z.string(),
  outcome: z.enum(violationOutcomes),
  /** The hashes of the scenarios that contradicted the statement, by scenario id. */
  detectedBy: z.record(z.string(), z.string()),
  reason: z.string().nullable(),
  commit: z.string().optional(),
});

export type ViolationResult = z.output<typeof violationResult>;

const resultsFile = path.join(projectRoot, 'matrix/violations/results.ndjson');

/** Every result, oldest first. */
function violationResults(): ViolationResult[] {
  return recordLines(resultsFile)
    .filter((line) => !isRetracted(line))
    .map(({ number, value }) => withErrorLocation(resultsFile, number, () => violationResult.parse(value)));
}

/** The newest result of each violation, by its name. */
export function latestViolationResults(): Map<string, ViolationResult> {
  return new Map(violationResults().map((result) => [result.name, result]));
}

export function recordViolationResults(results: readonly ViolationResult[]): void {
  appendRecords(resultsFile, results);
}
