// Computes how a change of release or mode changes the hazards. `releases`, the doctor and `rehearse` all print this
// result.
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import type { ApplicableIssue } from './known-issues.ts';
import type { ReleaseIssues } from './release-hits.ts';
import { issuesBySeverity, issueClassOf } from './severity.ts';

/**
 * The known issues that an upgrade adds, removes and keeps. Each list begins with its most severe issue. Issues that
 * were found only in the source code are left out.
 */
export type HazardChanges = Readonly<Record<'added' | 'removed' | 'kept', readonly KnownIssue[]>>;

export function hazardChangesOf(before: readonly ApplicableIssue[], after: readonly ApplicableIssue[]): HazardChanges {
  const present = hazardsAmong(before);
  const future = hazardsAmong(after);
  return {
    added: future.filter((issue) => !present.includes(issue)),
    removed: present.filter((issue) => !future.includes(issue)),
    kept: future.filter((issue) => present.includes(issue)),
  };
}

/** Compares the hazards of a release with those of the release that the user runs. */
export const hazardChangesFromCurrent = ({ current, hits }: ReleaseIssues): HazardChanges =>
  hazardChangesOf(current.hits, hits);

function hazardsAmong(hits: readonly ApplicableIssue[]): KnownIssue[] {
  return issuesBySeverity({ hits }).filter((issue) => issueClassOf(issue) !== 'unseen');
}
