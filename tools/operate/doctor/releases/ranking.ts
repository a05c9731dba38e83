// The order in which releases are recommended. The table of `releases` shows exactly these scores, so the recommended
// release has the better score in the first column that differs.
import { evidenceOf, isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import { type Layout, type MeasuredChoice, measuredChoices } from '../../../model/known-issues/failovers.ts';
import type { HarmLevel, KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { recordedRuns } from '../../../model/known-issues/recorded-results.ts';
import type { IssueHit } from './known-issues.ts';

/** Issue classes, the most serious first. `1 fault` is a loss after one ordinary failure; `data loss` needs several events to coincide. */
const graveClasses = ['always', '1 fault'] as const;
const lesserClasses = ['data loss', 'security', 'corruption', 'outage', 'other', 'unseen'] as const;
const issueClasses = [...graveClasses, ...lesserClasses] as const;
export type IssueClass = (typeof issueClasses)[number];

/**
 * `untested` is 1 for a release without published results. Without this criterion, such a release would rank higher
 * only because fewer issues have been observed on it. `lossy` is the share of its measured failovers that lost messages.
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
}

const classes = new WeakMap<KnownIssue, IssueClass>();

/**
 * Classifies an issue for ranking. An issue that was only found in the source code is `unseen`, and merely breaks ties,
 * unless it always occurs.
 */
export function classOf(issue: KnownIssue): IssueClass {
  if (issue.always === true) return 'always';
  const observed = issue.trigger === undefined ? classOfHarm[issue.harm] : '1 fault';
  if (!classes.has(issue)) classes.set(issue, evidenceOf(issue).level === 'read' ? 'unseen' : observed);
  return classes.get(issue)!;
}

/** The issues that the recommended settings are not proven to prevent, the most serious first. */
export function remainingIssues({ hits }: Ranked): KnownIssue[] {
  const rank = (issue: KnownIssue) => issueClasses.indexOf(classOf(issue));
  const remaining = hits.map(({ issue }) => issue).filter((issue) => !isWorkaroundProven(issue));
  return remaining.sort((a, b) => rank(a) - rank(b));
}

/** One number for each of `criteria`. Lower is better. */
export function scoresOf(release: Ranked): number[] {
  const found = remainingIssues(release).map(classOf);
  const isTested = recordedRuns().some((run) => run.purpose === 'suite' && run.release === release.version);
  const scores: Record<string, number> = { untested: Number(!isTested), lossy: losingShare(release) };
  return criteria.map((name) => scores[name] ?? found.filter((one) => one === name).length);
}

/** The measurements of a release in the user's layout or, if that was not measured, in its best one. */
export function measurementOf({ version, layout }: Ranked): MeasuredChoice | undefined {
  const own = measuredChoices().filter(({ release }) => release === version);
  return own.find((one) => one.layout === layout) ?? own[0];
}

/** A release that was not measured gets the worst score, so that it never outranks one that was. */
function losingShare(release: Ranked): number {
  if (release.layout === undefined) return 0;
  const measured = measurementOf(release);
  return measured === undefined ? 1 : measured.losing / measured.runs;
}

export function compareHarm(a: Ranked, b: Ranked): number {
  const [ofA, ofB] = [scoresOf(a), scoresOf(b)];
  return ofA.map((count, i) => count - ofB[i]!).find((difference) => difference !== 0) ?? 0;
}

/**
 * Returns the best release. Ties go to the first, which is the newest in a list from `laterReleases`. A release older than the
 * user's is chosen only to avoid an issue in `graveClasses`, because it lacks fixes that Switchlab does not track.
 */
export function leastHarmful<R extends Ranked>(releases: readonly R[]): R | undefined {
  const ranked = releases.toSorted(compareHarm);
  const [best, later] = [ranked[0], ranked.find(({ isOlder }) => isOlder !== true)];
  if (best === undefined || later === undefined) return best;
  return graveClasses.some((name) => name === decidingCriterion(best, later)) ? best : later;
}

/** The issues that remain in one release but not in another, the most serious first. */
export function issuesOnlyIn(one: Ranked, other: Ranked): KnownIssue[] {
  const ofOther = new Set(remainingIssues(other));
  return remainingIssues(one).filter((issue) => !ofOther.has(issue));
}

/** The first criterion in which two releases differ. Undefined if they are equal. */
export function decidingCriterion(better: Ranked, worse: Ranked): Criterion | undefined {
  const ofBetter = scoresOf(better);
  return criteria[scoresOf(worse).findIndex((score, i) => score !== ofBetter[i])];
}
