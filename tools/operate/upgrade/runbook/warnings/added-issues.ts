import { t, translated } from '../../../../base/text/language.ts';
import { titleWithEvidence } from '../../../../model/known-issues/evidence.ts';
import { inheritedRelease } from '../../../../lab/targets/target.ts';
import {
  occursWithoutCoincidence,
  type KnownIssue,
  knownIssues,
  releaseMayHaveIssue,
  releaseRangeText,
  workaroundText,
} from '../../../../model/known-issues/known-issue.ts';
import { hazardChangesOf } from '../../../doctor/releases/hazard-changes.ts';
import { harmsWithoutCoincidence } from '../../../doctor/releases/severity.ts';
import { applicableIssuesOf } from '../../../doctor/releases/known-issues.ts';
import type { AcceptableRisk } from '../../guarantees/acceptance.ts';
import { deploymentsForIssueComparison, type UserFiles } from '../planned-deployments.ts';
import { endsDowngraded } from '../../plan/steps-on.ts';
import { rollbackIssuesOf } from './rollback-warnings.ts';

/** The confirmed known issues that can affect the cluster after the upgrade but not before it, the gravest first. */
export function addedIssuesOf(files: UserFiles): readonly KnownIssue[] {
  if (files.to.rocketmq === null || files.from.rocketmq === null) return [];
  const { before, after } = deploymentsForIssueComparison(files);
  const { added } = hazardChangesOf(applicableIssuesOf(before), applicableIssuesOf(after));
  const goesBack = files.members.some((member) => endsDowngraded(files.script, member));
  return goesBack ? [...rollbackIssuesOf(files), ...added] : added;
}

/** The issues that can affect the cluster before the upgrade. A check that one of them fails is no worse for the upgrade. */
export function presentIssuesOf(files: UserFiles): string[] {
  if (files.from.rocketmq === null) return [];
  return applicableIssuesOf(deploymentsForIssueComparison(files).before).map(({ issue }) => issue.id);
}

/**
 * Whether an issue that the upgrade adds must be accepted with `--accept` first. One that needs a coincidence is only
 * listed. One that always occurs, and loses nothing, is reported as an error by the doctor instead. Whether a
 * rollback loses messages depends on the stores, which only the operator can check.
 */
export const needsAcceptance = (issue: KnownIssue): boolean =>
  issue.hits.during === 'way-back'
    ? issue.harm === 'lost'
    : harmsWithoutCoincidence(issue) && (issue.harm === 'lost' || issue.always !== true);

export function riskOfIssue({ id, title, affected }: KnownIssue): AcceptableRisk {
  const text = translated(title);
  return { name: id, text, summary: t`${text} Affected: ${releaseRangeText(affected)}.` };
}

export const withWorkaround = (issue: KnownIssue): string =>
  `${titleWithEvidence(issue)} ${workaroundText(issue) ?? t`There is no workaround.`}`;

/**
 * Returns warnings about the risks that the upgrade adds. A rehearsal triggers few of them, so a passed rehearsal does
 * not rule them out.
 */
export function riskTexts(risks: readonly KnownIssue[], rocketmq: string | null): string[] {
  return risks.map((issue) => {
    if (rocketmq !== null && !releaseMayHaveIssue(rocketmq, issue))
      return t`This rollback adds a known issue of the old release. ${withWorkaround(issue)}`;
    if (issue.harm !== 'lost' || !occursWithoutCoincidence(issue))
      return t`This upgrade adds a known issue of ${rocketmq}. ${withWorkaround(issue)}`;
    const when = issue.trigger === undefined ? t`in normal operation` : t`when ${translated(issue.trigger)}`;
    return t`This upgrade adds a way to lose messages on ${rocketmq}, ${when}. ${withWorkaround(issue)}`;
  });
}

/** The known issues that can affect the cluster after the upgrade, whether or not it has them already. */
export function finalIssuesOf(files: UserFiles): KnownIssue[] {
  if (files.to.rocketmq === null) return [];
  return [...new Set(applicableIssuesOf(deploymentsForIssueComparison(files).after).map(({ issue }) => issue))];
}

/**
 * Returns the known issues that can explain a failed check of the rehearsal or its trials. Those of the old release are
 * included, because the audit also runs after the rollback.
 */
export function auditedIssuesOf({ from, to }: UserFiles): KnownIssue[] {
  const releases = [from, to].flatMap((target) => inheritedRelease(target) ?? []);
  return knownIssues().filter((issue) => releases.some((release) => releaseMayHaveIssue(release, issue)));
}
