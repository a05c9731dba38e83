// The order in which releases are recommended. The table of `releases` shows exactly these scores, so the recommended
// release has the better score in the first column that differs.
import { evidenceOf } from '../../../model/known-issues/evidence.ts';
import type { HarmLevel, KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { recordedRuns } from '../../../model/known-issues/recorded-results.ts';
import type { IssueHit } from './known-issues.ts';

/** The most serious first. */
const issueClasses = ['always', 'data loss', 'security', 'corruption', 'outage', 'other', 'unseen'] as const;
export type IssueClass = (typeof issueClasses)[number];

/**
 * `untested` is 1 for a release without published results. Issues are observed where the suite runs, so such a release
 * has fewer observed issues without being safer.
 */
export const criteria = [issueClasses[0], 'untested', ...issueClasses.slice(1)] as const;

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
}

const classes = new WeakMap<KnownIssue, IssueClass>();

/**
 * An issue that always occurs rules a release out, even if it was only read in the source. Any other such issue only
 * breaks ties.
 */
export function classOf(issue: KnownIssue): IssueClass {
  if (issue.always === true) return 'always';
  if (!classes.has(issue)) classes.set(issue, evidenceOf(issue).level === 'read' ? 'unseen' : classOfHarm[issue.harm]);
  return classes.get(issue)!;
}

/** The issues that remain once the recommended settings are applied, the most serious first. */
function remainingIssues({ hits }: Ranked): KnownIssue[] {
  const rank = (issue: KnownIssue) => issueClasses.indexOf(classOf(issue));
  const remaining = hits.map(({ issue }) => issue).filter(({ avoid }) => avoid?.settings === undefined);
  return remaining.sort((a, b) => rank(a) - rank(b));
}

/** One number for each of `criteria`. Lower is better. */
export function scoresOf(release: Ranked): number[] {
  const found = remainingIssues(release).map(classOf);
  const isTested = recordedRuns().some((run) => run.purpose === 'suite' && run.release === release.version);
  return criteria.map((name) => (name === 'untested' ? Number(!isTested) : found.filter((one) => one === name).length));
}

export function compareHarm(a: Ranked, b: Ranked): number {
  const [ofA, ofB] = [scoresOf(a), scoresOf(b)];
  return ofA.map((count, i) => count - ofB[i]!).find((difference) => difference !== 0) ?? 0;
}

/** Ties go to the first, which is the newest in a list of `laterReleases`. */
export function leastHarmful<R extends Ranked>(releases: readonly R[]): R | undefined {
  return releases.toSorted(compareHarm)[0];
}

/** The issues that remain in one release but not in another, the most serious first. */
export function issuesOnlyIn(one: Ranked, other: Ranked): KnownIssue[] {
  const ofOther = new Set(remainingIssues(other));
  return remainingIssues(one).filter((issue) => !ofOther.has(issue));
}

/** The first criterion in which two releases differ. Undefined if they are equal. */
export function decidingCriterion(better: Ranked, worse: Ranked): (typeof criteria)[number] | undefined {
  const ofBetter = scoresOf(better);
  return criteria[scoresOf(worse).findIndex((score, i) => score !== ofBetter[i])];
}
