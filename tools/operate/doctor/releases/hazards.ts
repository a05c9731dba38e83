import { minVersion } from 'semver';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import { classOf, remainingIssues } from './severity.ts';
import type { ReleaseHits } from './release-hits.ts';

/** The most serious issue of one or more releases for a user's files. These fields appear in the JSON output. */
export interface Hazard {
  readonly versions: readonly string[];
  readonly id: string;
  readonly text: string;
  readonly remedy: string;
}

type Release = ReleaseHits['current'];

export const hazardsOf = (releases: readonly Release[]): Hazard[] => [
  ...hazardsBy(releases, openAccessOf),
  ...dataHazardsOf(releases),
];

export const dataHazardsOf = (releases: readonly Release[]): Hazard[] => hazardsBy(releases, mainIssueOf);

function hazardsBy(releases: readonly Release[], issueOf: (release: Release) => KnownIssue | undefined): Hazard[] {
  return [...Map.groupBy(releases, issueOf)].flatMap(([issue, same]) => {
    if (issue === undefined) return [];
    return {
      versions: [...new Set(same.map(({ version }) => version))],
      id: issue.id,
      text: titleWithEvidence(issue),
      remedy: remedyOf(issue),
    };
  });
}

export function remedyOf(issue: KnownIssue): string {
  const workaround =
    workaroundText(issue) ??
    `No workaround is known${issue.harm === 'lost' ? ': be ready to resend messages, and to get duplicates' : ''}.`;
  // The first release with the fix is not named, because it can have a worse hazard.
  return issue.fixed === null ? workaround : `${workaround} The newest release has the fix.`;
}

/**
 * The issue by which a server admits everybody. It is listed apart, because it ranks first and would hide the threats
 * to the data.
 */
export const openAccessOf = (release: Release): KnownIssue | undefined =>
  remainingIssues(release).find(({ always, harm }) => always === true && harm === 'exposed');

/**
 * Within the worst class, the latest regression that has a fix comes first, because it sets this release apart.
 * One that a scenario reproduces precedes the others.
 */
function mainIssueOf(release: Release): KnownIssue | undefined {
  const issues = remainingIssues(release).filter((issue) => issue !== openAccessOf(release));
  const fixed = issues
    .filter((issue) => issue.fixed !== null && classOf(issue) === classOf(issues[0]!))
    .toSorted((a, b) => minVersion(b.affected)!.compare(minVersion(a.affected)!));
  return fixed.find(({ proof }) => proof !== undefined) ?? fixed[0] ?? issues[0];
}
