// Counts the planted violations of a statement that its scenarios have detected. This is the proof that its checks can
// fail, without which passing them shows little.
import { countWithNoun } from '../../../base/text/units.ts';
import { latestViolationResults, type ViolationResult } from './violation-results.ts';

export interface DetectedViolationCounts {
  /** The number of violations that a scenario of this run is known to detect. */
  readonly detected: number;
  /** The number of observable violations of the statement. */
  readonly planted: number;
}

let byStatement: ReadonlyMap<string, readonly ViolationResult[]> | undefined;

/**
 * Counts the planted violations of a statement, and those that the given scenarios detect.
 * @param scenarios the ids of the scenarios whose steps reached a result
 */
export function countDetectedViolations(statement: string, scenarios: ReadonlySet<string>): DetectedViolationCounts {
  byStatement ??= Map.groupBy(latestViolationResults().values(), (result) => result.statement);
  const planted = (byStatement.get(statement) ?? []).filter(({ outcome }) => outcome !== 'unobservable');
  const detected = planted.filter(({ detectedBy }) => Object.keys(detectedBy).some((id) => scenarios.has(id)));
  return { detected: detected.length, planted: planted.length };
}

/** Formats the counts, for example `7 of 8 violations detected`. */
export function detectedViolationsText({ detected, planted }: DetectedViolationCounts): string {
  return planted === 0 ? 'no violation planted' : `${detected} of ${countWithNoun(planted, 'violation')} detected`;
}
