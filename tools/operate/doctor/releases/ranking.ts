// The order in which releases are compared. `releases --all` shows exactly these scores, so the best ranked
// release has the better score in the first column that differs.
import { memoized } from '../../../base/memoized.ts';
import { isConfirmed, isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import {
  damageRate,
  type Layout,
  type MeasuredChoice,
  measuredChoices,
} from '../../../model/known-issues/failovers.ts';
import type { HarmLevel, KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { recordedRuns } from '../../../model/known-issues/recorded-results.ts';
import type { IssueHit } from './known-issues.ts';

/** Issue classes, the most serious first. `1 fault` is a loss after one failure, whatever its timing; `data loss` needs a coincidence. */
const graveClasses = ['always', '1 fault'] as const;
const lesserClasses = ['data loss', 'security', 'corruption', 'outage', 'other', 'unseen'] as const;
const issueClasses = [...graveClasses, ...lesserClasses] as const;
export type IssueClass = (typeof issueClasses)[number];

/**
 * `untested` is 1 for a release without published results. Without this criterion, such a release would rank higher
 * only because fewer issues have been observed on it. `lossy` is the share of its measured failovers that lost messages or
 * left replicas diverged.
 */
export const criteria = [...graveClasses, 'untested', 'lossy', ...lesserClasses] as const;
export type Criterion = (typeof criteria)[number];

const classOfHarm: Readonly<Record<HarmLevel, IssueClass>> = {
  lost: 'data loss',
  exposed: 'security',
  damaged: 'corruption',
  stopped: 'outage',
  doubled: 'other',
  late: 'other',
  untidy: 'other',
};

interface Ranked {
  readonly version: string;
  readonly hits: readonly IssueHit[];
  /** True if the release is not newer than the user's current one, so that choosing it is not an upgrade. */
  readonly isOlder?: boolean;
  /** Absent outside controller mode, where the measured failovers do not apply. */
  readonly layout?: Layout | null;
  readonly current?: { readonly version: string };
}

/**
 * Classifies an issue of a release for ranking. An issue that was only found in the source code is `unseen`, and merely breaks ties,
 * unless it always occurs. A usage that no file can rule out, such as typed topics, is assumed.
 */
export function classOf(issue: KnownIssue): IssueClass {
  if (issue.always === true) return 'always';
  if (!isConfirmed(issue)) return 'unseen';
  return issue.trigger === undefined ? classOfHarm[issue.harm] : '1 fault';
}

/** The issues of a release, the most serious first. */
export function bySeverity(release: Ranked): KnownIssue[] {
  const issues = release.hits.map(({ issue }) => issue);
  const byClass = Map.groupBy(issues, classOf);
  return issueClasses.flatMap((name) => byClass.get(name) ?? []);
}

/** Whether a setting always fails, and no release will fix that. The answer is to change it, not to stay on an old release for good. */
export function isUnsupportedSetting({ always, fixed, avoid }: KnownIssue): boolean {
  return always === true && fixed === null && avoid?.settings !== undefined;
}

/** The issues that the recommended settings are not proven to prevent, the most serious first. */
export const remainingIssues = memoized((release: Ranked): readonly KnownIssue[] =>
  bySeverity(release).filter((issue) => !isWorkaroundProven(issue) && !isUnsupportedSetting(issue)),
);

/** The remaining issues that need no failure, or only one. */
export function graveIssues(release: Ranked): KnownIssue[] {
  return remainingIssues(release).filter((issue) => graveClasses.some((name) => name === classOf(issue)));
}

export function isTested({ version }: Ranked): boolean {
  return recordedRuns().some((run) => run.purpose === 'suite' && run.release === version);
}

/** One number for each of `criteria`. Lower is better. */
export const scoresOf = memoized((release: Ranked): readonly number[] => {
  const found = remainingIssues(release).map(classOf);
  const scores: Record<string, number> = { untested: Number(!isTested(release)), lossy: losingShare(release) };
  return criteria.map((name) => scores[name] ?? found.filter((one) => one === name).length);
});

/**
 * The measurements of a release in the user's layout. If that layout was not measured with every kind of event, its loss rate is not
 * comparable, so the release's best layout is used.
 */
export function measurementOf({ version, layout }: Ranked): MeasuredChoice | undefined {
  const own = measuredChoices().filter(({ release }) => release === version);
  return own.find((one) => one.layout === layout && one.isLongLived) ?? own[0];
}

/** A release that was not measured gets the worst score, so that it never outranks one that was. */
function losingShare(release: Ranked): number {
  if (release.layout === undefined) return 0;
  const measured = measurementOf(release);
  return measured === undefined ? 1 : damageRate(measured);
}

export function compareHarm(a: Ranked, b: Ranked): number {
  const [ofA, ofB] = [scoresOf(a), scoresOf(b)];
  return ofA.map((count, i) => count - ofB[i]!).find((difference) => difference !== 0) ?? 0;
}

/**
 * Returns the release to move to, or the user's own. That is the best ranked one, unless it only adds to the issues of the user's own: being tested
 * does not make up for that.
 */
export function leastHarmful<R extends Ranked>(releases: readonly R[]): R | undefined {
  const best = bestRanked(releases);
  const present = releases.find(({ version, current }) => version === current?.version);
  if (best === undefined || present === undefined) return best;
  const removesNone = issuesOnlyIn(present, best).every((issue) => classOf(issue) === 'unseen');
  const addsLoss = issuesOnlyIn(best, present).some((issue) => classOf(issue) === 'data loss');
  return removesNone && addsLoss ? present : best;
}

/**
 * Ties go to the first release, which is the newest in a list from `laterReleases`. No plan makes a downgrade, and a release without
 * published results may only seem better, so neither is advised.
 */
function bestRanked<R extends Ranked>(releases: readonly R[]): R | undefined {
  const later = releases.filter(({ isOlder }) => isOlder !== true).toSorted(compareHarm);
  return later.find((one) => isTested(one) || one.version === one.current?.version) ?? later[0];
}

/** The issues that remain in one release but not in another, the most serious first. */
export function issuesOnlyIn(one: Ranked, other: Ranked): KnownIssue[] {
  const ofOther = new Set(remainingIssues(other));
  return remainingIssues(one).filter((issue) => !ofOther.has(issue));
}
