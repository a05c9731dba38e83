import { minVersion } from 'semver';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import { classOf, remainingIssues } from './ranking.ts';
import type { ReleaseHits } from './release-hits.ts';

/** The most serious issue of one or more releases for a user's files. These fields appear in the JSON output. */
export interface Hazard {
  readonly versions: readonly string[];
  readonly id: string;
  readonly text: string;
  readonly remedy: string;
}

export function hazardsOf(releases: readonly ReleaseHits['current'][]): Hazard[] {
  return [...Map.groupBy(releases, mainIssueOf)].flatMap(([issue, same]) => {
    if (issue === undefined) return [];
    const workaround =
      workaroundText(issue) ??
      `No workaround is known${issue.harm === 'lost' ? ': keep a way to resend messages' : ''}.`;
    const remedy = issue.fixed === null ? workaround : `${workaround} Fixed in ${issue.fixed}.`;
    return {
      versions: [...new Set(same.map(({ version }) => version))],
      id: issue.id,
      text: titleWithEvidence(issue),
      remedy,
    };
  });
}

/** Within the worst class, the latest regression that has a fix comes first, because it sets this release apart. */
function mainIssueOf(release: ReleaseHits['current']): KnownIssue | undefined {
  const issues = remainingIssues(release);
  const fixed = issues.filter((issue) => issue.fixed !== null && classOf(issue) === classOf(issues[0]!));
  return fixed.toSorted((a, b) => minVersion(b.affected)!.compare(minVersion(a.affected)!))[0] ?? issues[0];
}
