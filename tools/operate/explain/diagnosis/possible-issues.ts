import { hasLastingHarm, occursWithoutCoincidence, type KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { lossTraces } from '../../../model/known-issues/traces.ts';
import { signatures } from './signatures.ts';

/**
 * A known issue that can occur with the cluster's release and settings. Logs can be incomplete, so the absence of its
 * log lines does not rule it out.
 */
export interface PossibleIssue {
  readonly issue: KnownIssue;
  /** How to tell whether it occurred. */
  readonly check: string;
}

/**
 * Returns the issues that do lasting harm, each with a way to check for it. Grave issues come first; among the others,
 * an issue ranks higher if it affects fewer modes and if a release fixes it.
 */
export function possibleIssues(ofCluster: readonly KnownIssue[]): PossibleIssue[] {
  const rank = (issue: KnownIssue) =>
    occursWithoutCoincidence(issue) ? 0 : issue.hits.modes.length + (issue.fixed === null ? 2 : 0);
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
