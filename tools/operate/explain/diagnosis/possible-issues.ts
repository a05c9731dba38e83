import { hasLastingHarm, isGrave, type KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { lossTraces } from '../../../model/known-issues/traces.ts';
import { signatures } from './signatures.ts';

/**
 * A known issue that the release and the settings allow. Logs can be incomplete, so a missing line does not rule it
 * out.
 */
export interface PossibleIssue {
  readonly issue: KnownIssue;
  /** How to tell whether it occurred. */
  readonly check: string;
}

/**
 * The issues with lasting harm: first the grave ones, then those that are specific to fewer modes and that a release
 * fixes.
 */
export function possibleIssues(ofCluster: readonly KnownIssue[]): PossibleIssue[] {
  const rank = (issue: KnownIssue) => (isGrave(issue) ? 0 : issue.hits.modes.length + (issue.fixed === null ? 2 : 0));
  return ofCluster
    .filter(hasLastingHarm)
    .sort((a, b) => rank(a) - rank(b))
    .map((issue) => ({ issue, check: checkOf(issue) }));
}

function checkOf({ id }: KnownIssue): string {
  const trace = lossTraces().find(({ issue }) => issue === id);
  if (trace?.steps.length === 0) return trace.text;
  const hasLines =
    trace !== undefined ||
    signatures().some((signature) => [signature, ...signature.candidates].some(({ issue }) => issue === id));
  return hasLines ? 'Its lines are not in these logs.' : 'No log line is known to identify it.';
}
