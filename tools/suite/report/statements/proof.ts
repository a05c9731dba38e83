// A check that passes shows little unless it can fail. The proof of a statement is the planted violations that its
// scenarios have detected.
import { counted } from '../../../base/text/units.ts';
import { latestViolationResults, type ViolationResult } from './violation-results.ts';

export interface Proof {
  /** The violations that a scenario of this run is known to detect. */
  readonly detected: number;
  /** The observable violations of the statement. */
  readonly planted: number;
}

let byStatement: ReadonlyMap<string, readonly ViolationResult[]> | undefined;

/** @param scenarios the ids of the scenarios whose steps decided something */
export function proofOf(statement: string, scenarios: ReadonlySet<string>): Proof {
  byStatement ??= Map.groupBy(latestViolationResults().values(), (result) => result.statement);
  const planted = (byStatement.get(statement) ?? []).filter(({ outcome }) => outcome !== 'unobservable');
  const detected = planted.filter(({ detectedBy }) => Object.keys(detectedBy).some((id) => scenarios.has(id)));
  return { detected: detected.length, planted: planted.length };
}

/** For example `7 of 8 violations detected`. */
export function proofText({ detected, planted }: Proof): string {
  return planted === 0 ? 'no violation planted' : `${detected} of ${counted(planted, 'violation')} detected`;
}
