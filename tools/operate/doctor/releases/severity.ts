// How serious the issues of a release are. Their number decides nothing, because it mostly shows how much a release was
// tested.
import { memoized } from '../../../base/memoized.ts';
import { isConfirmed, isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import { type HarmLevel, hasLastingHarm, isGrave, type KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { recordedRuns } from '../../../model/known-issues/recorded-results.ts';
import type { IssueHit } from './known-issues.ts';

/**
 * Issue classes, the most serious first. `1 fault` is a loss after one failure, whatever its timing; `data loss` needs
 * a coincidence.
 */
const graveClasses = ['always', '1 fault'] as const;
const lesserClasses = ['data loss', 'security', 'corruption', 'outage', 'other', 'unseen'] as const;
const issueClasses = [...graveClasses, ...lesserClasses] as const;
export type IssueClass = (typeof issueClasses)[number];

const classOfHarm: Readonly<Record<HarmLevel, IssueClass>> = {
  lost: 'data loss',
  exposed: 'security',
  damaged: 'corruption',
  stopped: 'outage',
  doubled: 'other',
  late: 'other',
  untidy: 'other',
};

interface Release {
  readonly hits: readonly IssueHit[];
}

/**
 * An issue that was only found in the source code is `unseen`,
 * unless it always occurs. A usage that no file can rule out, such as typed topics, is assumed.
 */
export function classOf(issue: KnownIssue): IssueClass {
  if (issue.always === true) return 'always';
  if (!isConfirmed(issue)) return 'unseen';
  return issue.trigger === undefined ? classOfHarm[issue.harm] : '1 fault';
}

/** The issues of a release, the most serious first. Within a class, those that have a scenario come first. */
export function bySeverity(release: Release): KnownIssue[] {
  const issues = release.hits
    .map(({ issue }) => issue)
    .toSorted((a, b) => Number(b.proof !== undefined) - Number(a.proof !== undefined));
  const byClass = Map.groupBy(issues, classOf);
  return issueClasses.flatMap((name) => byClass.get(name) ?? []);
}

/**
 * Whether an issue does lasting harm without a coincidence: in normal operation, through one failure, an attack or an
 * upgrade.
 */
export function needsNoCoincidence(issue: KnownIssue): boolean {
  return isGrave(issue) || isFixedHole(issue) || (issue.hits.during === 'upgrade' && hasLastingHarm(issue));
}

/** A security hole that Apache has fixed is public, so an attacker needs no luck. */
export const isFixedHole = ({ harm, fixed }: KnownIssue): boolean => harm === 'exposed' && fixed !== null;

/** Whether a setting always fails, and no release will fix that. The answer is to change the setting. */
function isUnsupportedSetting({ always, fixed, avoid }: KnownIssue): boolean {
  return always === true && fixed === null && avoid?.settings !== undefined;
}

/** The issues that the recommended settings are not proven to prevent, the most serious first. */
export const remainingIssues = memoized((release: Release): readonly KnownIssue[] =>
  bySeverity(release).filter((issue) => !isWorkaroundProven(issue) && !isUnsupportedSetting(issue)),
);

/** The remaining issues that need no failure, or only one. */
export function graveIssues(release: Release): KnownIssue[] {
  return remainingIssues(release).filter((issue) => graveClasses.some((name) => name === classOf(issue)));
}

export function isTested(version: string): boolean {
  return recordedRuns().some((run) => run.purpose === 'suite' && run.release === version);
}
