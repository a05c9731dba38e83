// The sentences in which every command states an `Advice`.
import { lt } from 'semver';
import { t, translated, translatedCount } from '../../../base/text/language.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { isConfirmed, titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { hasLastingHarm, type KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { usageWarning } from '../../../model/known-issues/usages.ts';
import { type Advice, adviceOn } from './advice.ts';
import { releasesCommand } from './better-release.ts';
import { hitsWithSlaves } from './known-issues.ts';
import {
  bySeverity,
  classOf,
  graveIssues,
  issuesOnlyIn,
  isTested,
  isUnsupportedSetting,
  remainingIssues,
} from './ranking.ts';
import type { Migration, ReleaseHits } from './release-hits.ts';
import type { PlanGap } from './plan-gaps.ts';

/** The answer, what to change, and its conditions. */
export function adviceText(advice: Advice): string {
  return [answerText(advice), ...dataTexts(advice), ...changeTexts(advice.best), ...cautionTexts(advice)].reduce(
    followedBy,
  );
}

/** `adviceText` with the command that explains it; null if the running release is unknown. */
export function adviceWithCommand(deployment: Deployment): string | null {
  const advice = adviceOn(deployment);
  if (advice === null) return null;
  const otherMode =
    advice.controllerMode === 'unused' ? ' Controller mode can need another release: add --goal controller-mode.' : '';
  return `${adviceText(advice)} ${releasesCommand(deployment, advice.from)} compares the releases.${otherMode}`;
}

export function answerText({ best, from, isFromUnknown, hasOlderServers, controllerMode }: Advice): string {
  const { version } = best;
  const sameMode =
    version === from && !isFromUnknown && !hasOlderServers ? t`Stay with ${version}.` : t`Use ${version}.`;
  return [
    controllerMode === 'entered' ? t`Use ${version} for controller mode.` : sameMode,
    moveText(best) ?? [],
    confirmedLosses(best).length > 0 ? t`It can still lose messages.` : [],
    isTested(best) ? [] : t`Switchlab has no published results for it.`,
  ]
    .flat()
    .reduce(followedBy);
}

export function dataTexts({ dataKeys, best: { version }, from }: Advice): string[] {
  return dataKeys.map(
    (key) => t`First set ${key}, or the data may be lost: see doctor --from ${from} --version ${version}.`,
  );
}

export function changeTexts({ settings, migrations }: ReleaseHits): string[] {
  const texts: Record<Migration, string> = {
    accounts: t`Move the accounts to users and rules: aclEnable no longer protects.`,
    'synchronous-master': t`Set inSyncReplicas = 2 and totalReplicas, or a SYNC_MASTER stops waiting.`,
  };
  const set = Object.entries(settings).map(([key, value]) => `${key} = ${value}`);
  return [...migrations.map((name) => texts[name]), ...(set.length === 0 ? [] : [t`Set ${set.join(t` and `)}.`])];
}

/** What a reader who is told to use the best release must also know. */
export function cautionTexts(advice: Advice): string[] {
  const { best: release, hasBrokers, planGaps } = advice;
  const { version, current } = release;
  const grave = graveIssues(release).filter(({ always, avoid }) => always !== true || avoid?.settings === undefined);
  return [
    ...(hasBrokers ? [] : [t`This advice does not cover brokers, which can need another release. Add their files.`]),
    ...(lt(version, current.version)
      ? [t`A downgrade of stores that ${current.version} created is untested and has no plan.`]
      : []),
    ...grave
      .slice(0, 1)
      .map((issue) =>
        issue.trigger === undefined
          ? titleWithEvidence(issue)
          : t`${version} still loses data when ${translated(issue.trigger)}: ${issueClause(issue)}`,
      ),
    ...usageWarningsOf(release),
    ...planGaps.map(gapText),
    ...loneMasterTexts(advice),
  ];
}

function loneMasterTexts(advice: Advice): string[] {
  const { loneMasters, from, isFromUnknown } = advice;
  if (loneMasters.length === 0) return [];
  return [
    t`If a master has a slave, add its file: this advice assumes none.`,
    ...(isFromUnknown ? [] : slaveWarnings(advice, from)),
  ];
}

function slaveWarnings({ loneMasters }: Advice, version: string): string[] {
  return graveIssues({ version, hits: hitsWithSlaves(loneMasters, version) }).map(
    (issue) => t`With a slave, ${version} has this issue: ${issueClause(issue)}`,
  );
}

function gapText(gap: PlanGap): string {
  const texts: Record<PlanGap, string> = {
    controllers: t`rehearse needs --controllers.`,
    'standalone controllers': t`rehearse needs standalone controllers.`,
    slaves: t`rehearse needs a slave in each group.`,
    'three replicas': t`rehearse needs three replicas in each DLedger group.`,
    'one mode': t`rehearse has no plan for groups in different modes.`,
    'unedited files': t`rehearse needs the files without enableControllerMode.`,
    accounts: t`rehearse has no plan that moves the accounts in this upgrade.`,
  };
  return texts[gap];
}

export function confirmedLosses(release: ReleaseHits['current']): KnownIssue[] {
  return remainingIssues(release).filter((issue) => issue.harm === 'lost' && classOf(issue, release) !== 'unseen');
}

/** The confirmed issues that a move from the user's release adds and removes, the most serious first. */
export function changesOf(release: ReleaseHits): Record<'added' | 'removed', KnownIssue[]> {
  const onlyIn = (one: ReleaseHits['current'], other: ReleaseHits['current']) =>
    bySeverity(one).filter(
      (issue) => classOf(issue, one) !== 'unseen' && !other.hits.some((hit) => hit.issue === issue),
    );
  return { added: onlyIn(release, release.current), removed: onlyIn(release.current, release) };
}

/** Compares a release with the user's own; null if it is that one. */
export function moveText(release: ReleaseHits): string | null {
  const { version, current } = release;
  if (version === current.version) return null;
  const { added, removed } = changesOf(release);
  return t`Compared with ${current.version}, ${version} adds ${countText(added)} and removes ${countText(removed)}.`;
}

function countText(issues: readonly KnownIssue[]): string {
  const losing = issues.filter(({ harm }) => harm === 'lost').length;
  return `${translatedCount(issues.length, 'confirmed issue')}${losing === 0 ? '' : t` (${losing} with data loss)`}`;
}

/** The sentences that must follow the statement that `version` fixes an issue. */
export function cautionsAbout(version: string, advice: Advice): string[] {
  const release = advice.releases.find((one) => one.version === version);
  const usages = release === undefined ? [] : usageWarningsOf(release);
  if (release === advice.best) return usages;
  const reasons =
    release === undefined ? [] : objectionsTo(release, advice).filter((issue) => !isPresent(issue, release));
  const instead = `The recommended release is ${advice.best.version}.`;
  if (reasons.length === 0) return [...usages, instead];
  return [`Switchlab advises against ${version} for these files: ${reasons.map(issueClause).join(' Also, ')}`, instead];
}

export interface UpgradeVerdict {
  readonly text: string;
  readonly isAdvisedAgainst: boolean;
}

/**
 * Judges an upgrade to `version`, and states the advice. It advises against if the recommended release avoids a grave issue, or a
 * new confirmed one that loses messages, grants unauthorized access, or does lasting harm in the upgrade itself.
 */
export function upgradeVerdict(advice: Advice | null, version: string): UpgradeVerdict {
  const unknown = t`Switchlab has no data on the known issues of ${version}.`;
  if (advice === null) return noObjection(unknown);
  const { best, from } = advice;
  const answer = adviceText(advice);
  const wanted = advice.releases.find((one) => one.version === version);
  if (wanted === undefined) return noObjection(`${unknown} ${answer}`);
  const isNew = (issue: KnownIssue) => advice.isFromUnknown === true || !isPresent(issue, wanted);
  // No plan removes such a setting, so the files must change first, even for the recommended release.
  const unsupported = bySeverity(wanted).filter(isUnsupportedSetting).find(isNew);
  if (wanted === best && unsupported === undefined) return noObjection(answer);
  const harmful = issuesOnlyIn(wanted, best).filter(
    (issue) =>
      ['data loss', 'security'].includes(classOf(issue, wanted)) ||
      (issue.hits.during === 'upgrade' && isConfirmed(issue) && hasLastingHarm(issue)),
  );
  const grave = objectionsTo(wanted, advice);
  const worst = grave.find(isNew) ?? unsupported ?? grave[0] ?? harmful.find(isNew);
  // A security hole needs no accident, so it is named even if the user has it already, or another reason comes first.
  const holes = harmful
    .filter((issue) => issue !== worst && issue.harm === 'exposed')
    .map((issue) => t`${version} has a security issue: ${issueClause(issue)}`);
  const ending = [...holes, answer].reduce(followedBy);
  if (worst === undefined) {
    const acceptable = t`${version} is acceptable, but ${best.version} ranks better for this configuration.`;
    return noObjection(
      [acceptable, moveText(wanted) ?? [], usageWarningsOf(wanted), slaveWarnings(advice, version), ending]
        .flat()
        .reduce(followedBy),
    );
  }
  const already = isNew(worst) ? '' : t` ${from}, which you run now, has this issue too.`;
  // Where only a downgrade avoids the issue, the upgrade is still better than staying.
  if (!isNew(worst) && lt(best.version, from))
    return noObjection(t`${version} does not fix this: ${issueClause(worst)}${already} ${ending}`);
  return {
    text: t`Do not upgrade to ${version} with these files: ${issueClause(worst)}${already} ${ending}`,
    isAdvisedAgainst: true,
  };
}

/** The grave issues of a release that the recommended one lacks. An issue of both is no reason against either. */
export function objectionsTo(release: ReleaseHits, { best }: Advice): KnownIssue[] {
  return graveIssues(release).filter((issue) => !remainingIssues(best).includes(issue));
}

/** Chinese has no space between sentences. */
const followedBy = (text: string, sentence: string) => t`${text} ${sentence}`;

const noObjection = (text: string): UpgradeVerdict => ({ text, isAdvisedAgainst: false });

const isPresent = (issue: KnownIssue, { current }: ReleaseHits) => current.hits.some((hit) => hit.issue === issue);

const usageWarningsOf = ({ version, hits }: ReleaseHits) =>
  hits.filter(({ isConditional }) => isConditional).map(({ issue }) => usageWarning(version, issue));

/** The title of an issue, for use after a colon. */
const issueClause = (issue: KnownIssue) =>
  titleWithEvidence(issue).replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase());
