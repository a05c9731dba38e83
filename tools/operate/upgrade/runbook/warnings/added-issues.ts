import { t, translated, translatedCount } from '../../../../base/text/language.ts';
import { titleWithEvidence } from '../../../../model/known-issues/evidence.ts';
import { inheritedRelease } from '../../../../lab/targets/target.ts';
import {
  occursWithoutCoincidence,
  type KnownIssue,
  knownIssues,
  releaseMayHaveIssue,
  workaroundText,
} from '../../../../model/known-issues/known-issue.ts';
import { hazardChangesOf } from '../../../doctor/releases/hazard-changes.ts';
import { harmsWithoutCoincidence } from '../../../doctor/releases/severity.ts';
import { applicableIssuesOf } from '../../../doctor/releases/known-issues.ts';
import { deploymentsForIssueComparison, type UserFiles } from '../planned-deployments.ts';
import { symptomsIn } from '../../../../model/known-issues/symptom.ts';

/** The confirmed known issues that can affect the cluster after the upgrade but not before it, the gravest first. */
export function addedIssuesOf(files: UserFiles): readonly KnownIssue[] {
  if (files.to.rocketmq === null || files.from.rocketmq === null) return [];
  const { before, after } = deploymentsForIssueComparison(files);
  return hazardChangesOf(applicableIssuesOf(before), applicableIssuesOf(after)).added;
}

/**
 * Whether an issue that the upgrade adds must be accepted with `--accept` first. An issue that always occurs is
 * reported as an error by the doctor instead.
 */
export const needsAcceptance = (issue: KnownIssue): boolean =>
  issue.harm === 'lost' || (harmsWithoutCoincidence(issue) && issue.always !== true);

/**
 * Returns a description, with its workaround, of each issue that must be accepted, and of each issue that causes an
 * outage which an operator can avoid or end.
 */
export function addedIssueTexts(issues: readonly KnownIssue[]): string[] {
  return issues
    .filter((issue) => needsAcceptance(issue) || (issue.harm === 'stopped' && issue.avoid !== null))
    .map(withWorkaround);
}

const withWorkaround = (issue: KnownIssue) =>
  `${titleWithEvidence(issue)} ${workaroundText(issue) ?? t`There is no workaround.`}`;

/**
 * Returns warnings about the risks that the upgrade adds. A rehearsal triggers few of them, so a passed rehearsal does
 * not rule them out.
 */
export function riskTexts(risks: readonly KnownIssue[], rocketmq: string | null): string[] {
  const others = risks.filter(({ harm }) => harm !== 'lost');
  return [
    ...lossTexts(risks, rocketmq),
    ...others.map((issue) => t`This upgrade adds a known issue of ${rocketmq}. ${withWorkaround(issue)}`),
  ];
}

function lossTexts(issues: readonly KnownIssue[], rocketmq: string | null): string[] {
  const added = issues.filter(({ harm }) => harm === 'lost');
  const rare = added.filter((issue) => !occursWithoutCoincidence(issue));
  const easy = added.filter(occursWithoutCoincidence).map((issue) => {
    const when = issue.trigger === undefined ? t`in normal operation` : t`when ${translated(issue.trigger)}`;
    return t`This upgrade adds a way to lose messages on ${rocketmq}, ${when}. ${withWorkaround(issue)}`;
  });
  if (rare.length === 0) return easy;
  const ways = t`This upgrade adds ${translatedCount(rare.length, 'way')} to lose messages on ${rocketmq} under rare conditions`;
  const example = rare.length === 1 ? '.' : t`, which the runbook lists under "Verification". For example:`;
  return [...easy, `${ways}${example} ${titleWithEvidence(rare[0]!)}`];
}

/** The known issues that can affect the cluster after the upgrade, whether or not it has them already. */
export function finalIssuesOf(files: UserFiles): KnownIssue[] {
  if (files.to.rocketmq === null) return [];
  return [...new Set(applicableIssuesOf(deploymentsForIssueComparison(files).after).map(({ issue }) => issue))];
}

/**
 * Returns the known issues that can explain a failed check of the rehearsal's audit. Those of the old release are
 * included, because the audit also runs after the rollback.
 */
export function auditedIssuesOf({ from, to }: UserFiles): KnownIssue[] {
  const releases = [from, to].flatMap((target) => inheritedRelease(target) ?? []);
  return knownIssues().filter(
    (issue) => symptomsIn(issue, 'audit').length > 0 && releases.some((release) => releaseMayHaveIssue(release, issue)),
  );
}
