import { minVersion } from 'semver';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import { issueClassOf, remainingIssues } from './severity.ts';
import type { ReleaseIssues } from './release-hits.ts';

/** The most serious issue of one or more releases for a user's files. These fields appear in the JSON output. */
export interface Hazard {
  readonly versions: readonly string[];
  readonly id: string;
  readonly text: string;
  readonly remedy: string;
}

type Release = ReleaseIssues['current'];

export const hazardsOf = (releases: readonly Release[]): Hazard[] => [
  ...hazardsBy(releases, openAccessIssueOf),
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
      remedy: issueRemedyText(issue),
    };
  });
}

export function issueRemedyText(issue: KnownIssue): string {
  const workaround =
    workaroundText(issue) ??
    `No workaround is known${issue.harm === 'lost' ? ': be ready to resend messages, and to get duplicates' : ''}.`;
  // Do not name the first release that has the fix, because that release may have a worse hazard.
  return issue.fixed === null ? workaround : `${workaround} The newest release has the fix.`;
}

/**
 * Returns the issue, if any, that makes a server accept every client. It is reported separately, because it would
 * otherwise rank first and hide the threats to the data.
 */
export const openAccessIssueOf = (release: Release): KnownIssue | undefined =>
  remainingIssues(release).find(({ always, harm }) => always === true && harm === 'exposed');

/**
 * Chooses the issue to report as a release's main hazard. Within the most serious class, it prefers the most recently
 * introduced issue that has a fix, because that distinguishes this release from others. Among such issues, one that a
 * scenario reproduces is preferred.
 */
function mainIssueOf(release: Release): KnownIssue | undefined {
  const issues = remainingIssues(release).filter((issue) => issue !== openAccessIssueOf(release));
  const fixed = issues
    .filter((issue) => issue.fixed !== null && issueClassOf(issue) === issueClassOf(issues[0]!))
    .toSorted((a, b) => minVersion(b.affected)!.compare(minVersion(a.affected)!));
  return fixed.find(({ proof }) => proof !== undefined) ?? fixed[0] ?? issues[0];
}
