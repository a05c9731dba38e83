import { sort } from 'semver';
import type { KnownIssue } from './known-issue.ts';
import { recordedRuns } from './track-record.ts';

export interface Evidence {
  /**
   * `reproduced`: by its scenario. `observed`: on a release, by other means. `read`: only in the source or a report.
   */
  readonly level: 'reproduced' | 'observed' | 'read';
  readonly releases: readonly string[];
}

export function evidenceOf({ id, seen }: Pick<KnownIssue, 'id' | 'seen'>, runs = recordedRuns(id)): Evidence {
  const reproduced = new Set(runs.filter(({ outcome }) => outcome === 'reproduced').map(({ release }) => release));
  if (reproduced.size > 0) return { level: 'reproduced', releases: sort([...reproduced]) };
  return { level: seen.length > 0 ? 'observed' : 'read', releases: seen };
}

/** For example `reproduced on 5.3.3`. */
export function evidenceText({ level, releases }: Evidence): string {
  return level === 'read' ? 'found in the source code, not reproduced' : `${level} on ${releases.join(', ')}`;
}

export function titleWithEvidence(issue: KnownIssue): string {
  return `${issue.title.replace(/\.$/, '')} (${evidenceText(evidenceOf(issue))}).`;
}
