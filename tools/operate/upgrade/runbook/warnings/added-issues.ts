import { t, translated, translatedCount } from '../../../../base/text/language.ts';
import { isConfirmed, titleWithEvidence } from '../../../../model/known-issues/evidence.ts';
import { isGrave, type KnownIssue, workaroundText } from '../../../../model/known-issues/known-issue.ts';
import { issueHitsOf } from '../../../doctor/releases/known-issues.ts';
import { comparedDeploymentsOf, type UserFiles } from '../planned-deployments.ts';

/** The confirmed known issues that can affect the cluster after the upgrade but not before it. */
export function addedIssuesOf(files: UserFiles): KnownIssue[] {
  if (files.to.rocketmq === null || files.from.rocketmq === null) return [];
  const { before, after } = comparedDeploymentsOf(files);
  const present = new Set(issueHitsOf(before).map(({ issue }) => issue));
  return issueHitsOf(after)
    .map(({ issue }) => issue)
    .filter((issue) => !present.has(issue) && isConfirmed(issue));
}

/** One item for each issue that loses messages, and for each outage that an operator can avoid or end. Those that need no coincidence come first. */
export function addedIssueTexts(issues: readonly KnownIssue[]): string[] {
  return [
    ...issues.filter(({ harm }) => harm === 'lost'),
    ...issues.filter(({ harm, avoid }) => harm === 'stopped' && avoid !== null),
  ]
    .sort((a, b) => Number(isGrave(b)) - Number(isGrave(a)))
    .map(withWorkaround);
}

const withWorkaround = (issue: KnownIssue) =>
  `${titleWithEvidence(issue)} ${workaroundText(issue) ?? t`There is no workaround.`}`;

/** Warns about the issues that lose messages. A rehearsal triggers few of them, so passing it does not rule them out. */
export function addedLossDangers(issues: readonly KnownIssue[], rocketmq: string | null): string[] {
  const added = issues.filter(({ harm }) => harm === 'lost');
  const rare = added.filter((issue) => !isGrave(issue));
  const easy = added.filter(isGrave).map((issue) => {
    const when = issue.trigger === undefined ? t`in normal operation` : t`when ${translated(issue.trigger)}`;
    return t`This upgrade adds a way to lose messages on ${rocketmq}, ${when}. ${withWorkaround(issue)}`;
  });
  if (rare.length === 0) return easy;
  const ways = t`This upgrade adds ${translatedCount(rare.length, 'way')} to lose messages on ${rocketmq} under rare conditions`;
  const example = rare.length === 1 ? '.' : t`, which the runbook lists under "Verification". For example:`;
  return [...easy, `${ways}${example} ${titleWithEvidence(rare[0]!)}`];
}
