import { satisfies, sort } from 'semver';
import { memoized } from '../../base/memoized.ts';
import { t, translated } from '../../base/text/language.ts';
import type { KnownIssue } from './known-issue.ts';
import { isResultOf, type RecordedRun, recordedRuns, showsIssue } from './recorded-results.ts';
import { proofsOf, runsOfRole } from './track-record.ts';

export interface Evidence {
  /**
   * `reproduced`: by its scenario. `observed`: on a release, by other means. `read`: only in the source or a report.
   */
  readonly level: 'reproduced' | 'observed' | 'read';
  readonly releases: readonly string[];
  /** For `read`: the issue was reported to Apache, and fixed there. */
  readonly isFixedUpstream?: boolean;
}

/** Keeps each answer, because it takes a scan of all results, and a ranking of releases asks for it many times. */
function fromRuns<T>(answer: (issue: KnownIssue, runs: readonly RecordedRun[]) => T) {
  const answersIn = memoized((runs: readonly RecordedRun[]) => memoized((issue: KnownIssue) => answer(issue, runs)));
  return (issue: KnownIssue, runs = recordedRuns()): T => answersIn(runs)(issue);
}

export const evidenceOf = fromRuns((issue, runs): Evidence => {
  const affectedAmong = (found: readonly { readonly release: string }[]) =>
    found.map(({ release }) => release).filter((release) => satisfies(release, issue.affected));
  const reproduced = affectedAmong(proofsOf(issue, runs).filter(({ outcome }) => outcome === 'reproduced'));
  if (reproduced.length > 0 && issue.notReproduced === undefined)
    return { level: 'reproduced', releases: sort([...new Set(reproduced)]) };
  const credited = runsOfRole(issue, runs).filter(({ release, results }) =>
    results.some((result) => isResultOf(release, result) && showsIssue(result, issue.id)),
  );
  const observed = sort([...new Set([...issue.seen, ...affectedAmong(credited)])]);
  if (observed.length > 0) return { level: 'observed', releases: observed };
  const isReported = issue.references.some((url) => /\/issues\/\d+|CVE-/.test(url));
  return { level: 'read', releases: [], isFixedUpstream: isReported && issue.fixed !== null };
});

/** Whether an issue is known to be real. Advice must not depend on whether Switchlab has a scenario for it. */
export function isConfirmed(issue: KnownIssue): boolean {
  const { level, isFixedUpstream = false } = evidenceOf(issue);
  return level !== 'read' || isFixedUpstream;
}

/** Whether recorded runs show that the settings of the workaround prevent the harm. Without a run, they do not. */
export const isWorkaroundProven = fromRuns(({ id, avoid, affected }, runs): boolean => {
  if (avoid?.proof === undefined) return false;
  const results = runs
    .flatMap((run) => (run.role === undefined && satisfies(run.release, affected) ? run.results : []))
    .filter(({ scenario }) => scenario === avoid.proof);
  return (
    results.length > 0 &&
    results.every((result) => result.verdict === 'pass' && result.loss === undefined && !showsIssue(result, id))
  );
});

/** For example `reproduced on 5.3.3`. */
export function evidenceText({ level, releases, isFixedUpstream }: Evidence): string {
  if (isFixedUpstream) return t`confirmed by Apache's fix, not reproduced`;
  if (level === 'read') return t`found in the source code, not reproduced`;
  return level === 'reproduced' ? t`reproduced on ${releases.join(', ')}` : t`observed on ${releases.join(', ')}`;
}

export function titleWithEvidence(issue: KnownIssue): string {
  return t`${translated(issue.title).replace(/[.。]$/, '')} (${evidenceText(evidenceOf(issue))}).`;
}
