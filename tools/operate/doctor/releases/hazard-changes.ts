// What a change of release or mode does to the hazards. `releases`, the doctor and `rehearse` all print this result.
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import type { IssueHit } from './known-issues.ts';
import type { ReleaseHits } from './release-hits.ts';
import { bySeverity, classOf } from './severity.ts';

/** Each list begins with its gravest issue. Issues that were only read in the source are left out. */
export type HazardChanges = Readonly<Record<'added' | 'removed' | 'kept', readonly KnownIssue[]>>;

export function hazardChangesOf(before: readonly IssueHit[], after: readonly IssueHit[]): HazardChanges {
  const present = hazardsAmong(before);
  const future = hazardsAmong(after);
  return {
    added: future.filter((issue) => !present.includes(issue)),
    removed: present.filter((issue) => !future.includes(issue)),
    kept: future.filter((issue) => present.includes(issue)),
  };
}

/** Compares a release with the one that the user runs. */
export const changesOf = ({ current, hits }: ReleaseHits): HazardChanges => hazardChangesOf(current.hits, hits);

function hazardsAmong(hits: readonly IssueHit[]): KnownIssue[] {
  return bySeverity({ hits }).filter((issue) => classOf(issue) !== 'unseen');
}
