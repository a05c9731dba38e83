// How serious the issues of a release are. Their number decides nothing, because it mostly shows how much a release was tested.
import { memoized } from '../../../base/memoized.ts';
import { isConfirmed, isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import type { HarmLevel, KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { recordedRuns } from '../../../model/known-issues/recorded-results.ts';
import type { IssueHit } from './known-issues.ts';

/** Issue classes, the most serious first. `1 fault` is a loss after one failure, whatever its timing; `data loss` needs a coincidence. */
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
  readonly version: string;
  readonly hits: readonly IssueHit[];
  /** True if the release is not newer than the user's current one, so that choosing it is not an upgrade. */
  readonly isOlder?: boolean;
  readonly current?: { readonly version: string };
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

/** The issues of a release, the most serious first. */
export function bySeverity(release: Release): KnownIssue[] {
  const issues = release.hits.map(({ issue }) => issue);
  const byClass = Map.groupBy(issues, classOf);
  return issueClasses.flatMap((name) => byClass.get(name) ?? []);
}

/** Whether a setting always fails, and no release will fix that. The answer is to change it, not to stay on an old release for good. */
export function isUnsupportedSetting({ always, fixed, avoid }: KnownIssue): boolean {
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

export function isTested({ version }: Release): boolean {
  return recordedRuns().some((run) => run.purpose === 'suite' && run.release === version);
}

/**
 * Returns the release to move to, or the user's own. No plan makes a downgrade, and a release without published results may only seem
 * better, so neither is advised.
 * @param releases newest first
 */
export function releaseToTake<R extends Release>(releases: readonly R[]): R | undefined {
  const later = releases.filter(({ isOlder }) => isOlder !== true);
  const candidates = later.filter((one) => isTested(one) || one.version === one.current?.version);
  if (candidates.length === 0) return later[0];
  return candidates.reduceRight((taken, newer) => (isSetback(taken, newer) ? taken : newer));
}

/** Whether a move adds a grave issue and removes none as grave, or adds a loss and removes no confirmed issue. */
function isSetback(from: Release, to: Release): boolean {
  const [added = 'unseen'] = issuesOnlyIn(to, from).map(classOf);
  const [removed = 'unseen'] = issuesOnlyIn(from, to).map(classOf);
  if (graveClasses.some((name) => name === added)) return issueClasses.indexOf(added) < issueClasses.indexOf(removed);
  return added === 'data loss' && removed === 'unseen';
}

/** The issues that remain in one release but not in another, the most serious first. */
export function issuesOnlyIn(one: Release, other: Release): KnownIssue[] {
  const ofOther = new Set(remainingIssues(other));
  return remainingIssues(one).filter((issue) => !ofOther.has(issue));
}
