import { satisfies, sort } from 'semver';
import { memoizeByIdentity } from '../../base/memoized.ts';
import { t, translated } from '../../base/text/language.ts';
import type { KnownIssue } from './known-issue.ts';
import { isResultOfRelease, issuesShownBy, type RecordedRun, recordedRuns, showsIssue } from './recorded-results.ts';
import { proofRunsOf, runsOfRole } from './track-record.ts';

export interface IssueEvidence {
  /**
   * How strong the evidence is. `reproduced`: the issue's own scenario triggered it. `observed`: it was seen on a
   * release in some other way. `read`: it was found only in the source code or in a bug report.
   */
  readonly level: 'reproduced' | 'observed' | 'read';
  readonly releases: readonly string[];
  /** True if the issue was reported to Apache and fixed there. Set only for the level `read`. */
  readonly isFixedUpstream?: boolean;
}

/**
 * Memoizes a function of an issue and the recorded runs. Each call scans all results, and ranking the releases repeats
 * the same calls many times.
 */
function memoizeByIssueAndRuns<T>(answer: (issue: KnownIssue, runs: readonly RecordedRun[]) => T) {
  const answersIn = memoizeByIdentity((runs: readonly RecordedRun[]) =>
    memoizeByIdentity((issue: KnownIssue) => answer(issue, runs)),
  );
  return (issue: KnownIssue, runs = recordedRuns()): T => answersIn(runs)(issue);
}

const issuesShownIn = memoizeByIdentity(
  ({ release, results }: RecordedRun) =>
    new Set(results.filter((result) => isResultOfRelease(release, result)).flatMap(issuesShownBy)),
);

export const evidenceOf = memoizeByIssueAndRuns((issue, runs): IssueEvidence => {
  const affectedAmong = (found: readonly { readonly release: string }[]) =>
    found.map(({ release }) => release).filter((release) => satisfies(release, issue.affected));
  const reproduced = affectedAmong(proofRunsOf(issue, runs).filter(({ outcome }) => outcome === 'reproduced'));
  if (reproduced.length > 0 && issue.notReproduced === undefined)
    return { level: 'reproduced', releases: sort([...new Set(reproduced)]) };
  const credited = runsOfRole(issue, runs).filter((run) => issuesShownIn(run).has(issue.id));
  const observed = sort([...new Set([...issue.seen, ...affectedAmong(credited)])]);
  if (observed.length > 0) return { level: 'observed', releases: observed };
  const isReported = issue.references.some((url) => /\/issues\/\d+|CVE-/.test(url));
  return { level: 'read', releases: [], isFixedUpstream: isReported && issue.fixed !== null };
});

/**
 * Whether an issue is known to be real: it was reproduced or observed, or Apache fixed it. Advice uses this test,
 * because it must not depend on whether Switchlab has a scenario for the issue.
 */
export function isConfirmed(issue: KnownIssue): boolean {
  const { level, isFixedUpstream = false } = evidenceOf(issue);
  return level !== 'read' || isFixedUpstream;
}

/**
 * Whether recorded runs show that the workaround's settings prevent the issue's harm. False if there is no such run.
 */
export const isWorkaroundProven = memoizeByIssueAndRuns(({ id, avoid, affected }, runs): boolean => {
  if (avoid?.proof === undefined) return false;
  const results = runs
    .flatMap((run) => (run.role === undefined && satisfies(run.release, affected) ? run.results : []))
    .filter(({ scenario }) => scenario === avoid.proof);
  return (
    results.length > 0 &&
    results.every((result) => result.verdict === 'pass' && result.loss === undefined && !showsIssue(result, id))
  );
});

/** Describes the evidence in words, for example `reproduced on 5.3.3`. */
export function evidenceText({ level, releases, isFixedUpstream }: IssueEvidence): string {
  if (isFixedUpstream) return t`confirmed by Apache's fix, not reproduced`;
  if (level === 'read') return t`found in the source code, not reproduced`;
  return level === 'reproduced' ? t`reproduced on ${releases.join(', ')}` : t`observed on ${releases.join(', ')}`;
}

export function titleWithEvidence(issue: KnownIssue): string {
  return t`${translated(issue.title).replace(/[.。]$/, '')} (${evidenceText(evidenceOf(issue))}).`;
}
