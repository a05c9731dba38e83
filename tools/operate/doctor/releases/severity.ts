// Ranks the issues of a release by how serious they are. The number of issues is not used, because it mostly reflects
// how much a release was tested.
import { memoizeByIdentity } from '../../../base/memoized.ts';
import { isConfirmed, isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import {
  type HarmLevel,
  hasLastingHarm,
  occursWithoutCoincidence,
  type KnownIssue,
} from '../../../model/known-issues/known-issue.ts';
import { recordedRuns } from '../../../model/known-issues/recorded-results.ts';
import type { ApplicableIssue } from './known-issues.ts';

/**
 * The classes of issues, the most serious first. `1 fault` is a loss after a single failure, whatever its timing.
 * `data loss` is a loss that needs rare timing.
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
  readonly hits: readonly ApplicableIssue[];
}

/**
 * Returns the severity class of an issue. An issue that was found only in the source code is `unseen`, unless it always
 * occurs. If the issue needs a usage that no file can rule out, such as typed topics, that usage is assumed.
 */
export function issueClassOf(issue: KnownIssue): IssueClass {
  if (issue.always === true) return 'always';
  if (!isConfirmed(issue)) return 'unseen';
  return issue.trigger === undefined ? classOfHarm[issue.harm] : '1 fault';
}

/** The issues of a release, the most serious first. Within a class, those that have a scenario come first. */
export function issuesBySeverity(release: Release): KnownIssue[] {
  const issues = release.hits
    .map(({ issue }) => issue)
    .toSorted((a, b) => Number(b.proof !== undefined) - Number(a.proof !== undefined));
  const byClass = Map.groupBy(issues, issueClassOf);
  return issueClasses.flatMap((name) => byClass.get(name) ?? []);
}

/**
 * Whether an issue does lasting harm without a coincidence: in normal operation, through one failure, an attack or an
 * upgrade.
 */
export function harmsWithoutCoincidence(issue: KnownIssue): boolean {
  return (
    occursWithoutCoincidence(issue) ||
    isFixedSecurityHole(issue) ||
    (issue.hits.during === 'upgrade' && hasLastingHarm(issue))
  );
}

/**
 * Whether the issue is a security hole that Apache has fixed. Such a hole is public, so an attacker can exploit it
 * deliberately.
 */
export const isFixedSecurityHole = ({ harm, fixed }: KnownIssue): boolean => harm === 'exposed' && fixed !== null;

/**
 * Whether the issue is that a setting always fails, and no release fixes it. The remedy for such an issue is to change
 * the setting.
 */
function isUnsupportedSetting({ always, fixed, avoid }: KnownIssue): boolean {
  return always === true && fixed === null && avoid?.settings !== undefined;
}

/** The issues that the recommended settings are not proven to prevent, the most serious first. */
export const remainingIssues = memoizeByIdentity((release: Release): readonly KnownIssue[] =>
  issuesBySeverity(release).filter((issue) => !isWorkaroundProven(issue) && !isUnsupportedSetting(issue)),
);

/** Returns those of the `remainingIssues` that occur in normal operation, or after a single failure. */
export function graveIssues(release: Release): KnownIssue[] {
  return remainingIssues(release).filter((issue) => graveClasses.some((name) => name === issueClassOf(issue)));
}

export function hasPublishedResults(version: string): boolean {
  return recordedRuns().some((run) => run.purpose === 'suite' && run.release === version);
}
