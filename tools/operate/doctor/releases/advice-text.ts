// The sentences in which every command states an `Advice`.
import { t, translated, translatedCount } from '../../../base/text/language.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { isConfirmed, titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { hasLastingHarm, type KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { usageWarning } from '../../../model/known-issues/usages.ts';
import { type Advice, adviceOn } from './advice.ts';
import { releasesCommand } from './better-release.ts';
import { openAccessOf } from './hazards.ts';
import { hitsWithSlaves } from './known-issues.ts';
import {
  bySeverity,
  classOf,
  graveIssues,
  issuesOnlyIn,
  isTested,
  isUnsupportedSetting,
  remainingIssues,
} from './severity.ts';
import type { Migration, ReleaseHits } from './release-hits.ts';
import type { PlanGap } from './plan-gaps.ts';

/**
 * The answer, what to change, and its conditions.
 * @param described the issues that the same output describes elsewhere
 */
export function adviceText(advice: Advice, described: readonly KnownIssue[] = []): string {
  return [
    answerText(advice, moveText(advice.best)),
    ...dataTexts(advice),
    ...changeTexts(advice.best),
    ...graveTexts(advice.best, described),
    ...cautionTexts(advice),
  ].reduce(followedBy);
}

/** `adviceText` with the command that explains it; null if the running release is unknown. */
export function adviceWithCommand(deployment: Deployment, described: readonly KnownIssue[] = []): string | null {
  const advice = adviceOn(deployment);
  if (advice === null) return null;
  const otherMode =
    advice.controllerMode === 'unused' ? ' Controller mode can need another release: add --goal controller-mode.' : '';
  return `${adviceText(advice, described)} ${releasesCommand(deployment, advice.from)} compares the releases.${otherMode}`;
}

/** Names no winner: every measured release has lost data, so a move exchanges one set of issues for another. */
export function answerText(advice: Advice, comparison: string | null = null): string {
  const { best } = advice;
  return [
    nextMoveText(advice),
    comparison ?? [],
    isTested(best) ? [] : t`Switchlab has no published results for it.`,
    t`No release is known to be safe.`,
  ]
    .flat()
    .reduce(followedBy);
}

const stays = ({ best, from, isFromUnknown, hasOlderServers, controllerMode }: Advice) =>
  best.version === from && !isFromUnknown && !hasOlderServers && controllerMode !== 'entered';

/** Missing controllers take only an option of `rehearse`. */
export const canRehearse = (advice: Advice): boolean =>
  !stays(advice) && advice.planGaps.every((gap) => gap === 'controllers' || gap === 'controller files');

function nextMoveText(advice: Advice): string {
  const {
    best: { version },
    controllerMode,
  } = advice;
  if (stays(advice)) return t`Stay on ${version} for now: no upgrade is known to be better.`;
  if (!canRehearse(advice)) return t`No plan takes these files to ${version} yet.`;
  if (controllerMode === 'entered') return t`You can rehearse controller mode on ${version}.`;
  return t`You can rehearse a move to ${version}.`;
}

export function dataTexts({ dataKeys, best: { version }, from }: Advice): string[] {
  return dataKeys.map(
    (key) => t`First set ${key}, or the data may be lost: see doctor --from ${from} --version ${version}.`,
  );
}

export function changeTexts({ settings, migrations, current, lacksSyncFlush }: ReleaseHits): string[] {
  const texts: Record<Migration, string> = {
    accounts:
      openAccessOf(current) === undefined
        ? t`Move the accounts to users and rules in the upgrade, which disables aclEnable.`
        : t`Every client has access today, despite aclEnable: move the accounts now (docs/rehearse.md).`,
    'synchronous-master': t`Set inSyncReplicas = 2 and totalReplicas, or a SYNC_MASTER stops waiting.`,
  };
  const advised = { ...settings, ...(lacksSyncFlush === true && { flushDiskType: 'SYNC_FLUSH' }) };
  const set = Object.entries(advised).map(([key, value]) => `${key} = ${value}`);
  return [...migrations.map((name) => texts[name]), ...(set.length === 0 ? [] : [t`Set ${set.join(t` and `)}.`])];
}

/** The worst issue that remains in a release, if it needs at most one failure. */
export function graveTexts(release: ReleaseHits, described: readonly KnownIssue[] = []): string[] {
  return graveIssues(release)
    .filter(({ always, avoid }) => always !== true || avoid?.settings === undefined)
    .slice(0, 1)
    .map((issue) =>
      issue.trigger === undefined
        ? titleWithEvidence(issue)
        : described.includes(issue)
          ? t`${release.version} still loses data when ${translated(issue.trigger)}.`
          : t`${release.version} still loses data when ${translated(issue.trigger)}: ${issueClause(issue)}`,
    );
}

/** What the advice does not cover, and what `rehearse` lacks to follow it. */
export function cautionTexts(advice: Advice): string[] {
  return [
    ...(advice.hasBrokers
      ? []
      : [t`This advice does not cover brokers, which can need another release. Add their files.`]),
    ...advice.planGaps.map(gapText),
    ...loneMasterTexts(advice),
  ];
}

export const unknownReleaseText = (): string =>
  t`Your files show no release, so no move is advised. Name the running release with --from.`;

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
    'controller files': t`rehearse needs the files of controllers on NameServers' hosts.`,
    'standalone controllers': t`rehearse needs standalone controllers.`,
    slaves: t`rehearse needs a slave in each group.`,
    'three replicas': t`rehearse needs three replicas in each DLedger group.`,
    'one mode': t`rehearse has no plan for groups in different modes.`,
    'unedited files': t`rehearse needs the files without enableControllerMode.`,
    accounts: t`rehearse has no plan that moves the accounts in this upgrade.`,
  };
  return texts[gap];
}

/** The confirmed issues that a move from the user's release adds and removes, the most serious first. */
export function changesOf(release: ReleaseHits): Record<'added' | 'removed', KnownIssue[]> {
  const onlyIn = (one: ReleaseHits['current'], other: ReleaseHits['current']) =>
    bySeverity(one).filter((issue) => classOf(issue) !== 'unseen' && !other.hits.some((hit) => hit.issue === issue));
  return { added: onlyIn(release, release.current), removed: onlyIn(release.current, release) };
}

/** Compares a release with the user's own; null if it is that one. */
function moveText(release: ReleaseHits): string | null {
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
  const instead = nextMoveText(advice);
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
      ['data loss', 'security'].includes(classOf(issue)) ||
      (issue.hits.during === 'upgrade' && isConfirmed(issue) && hasLastingHarm(issue)),
  );
  const grave = objectionsTo(wanted, advice);
  const added = harmful.filter(isNew);
  const worst =
    grave.find(isNew) ?? unsupported ?? grave[0] ?? added.find(({ hits }) => hits.during === 'upgrade') ?? added[0];
  // A security hole needs no accident, so it is named even if the user has it already, or another reason comes first.
  const holes = harmful
    .filter((issue) => issue !== worst && issue.harm === 'exposed')
    .map((issue) => t`${version} has a security issue: ${issueClause(issue)}`);
  const ending = [...holes, answer].reduce(followedBy);
  if (worst === undefined) {
    const other = t`${version} has other issues than ${best.version}: the releases command lists them.`;
    return noObjection(
      [other, moveText(wanted) ?? [], graveTexts(wanted), slaveWarnings(advice, version), ending]
        .flat()
        .reduce(followedBy),
    );
  }
  const already = isNew(worst) ? '' : t` ${from}, which you run now, has this issue too.`;
  return {
    text: t`Do not upgrade to ${version} with these files: ${issueClause(worst)}${already} ${ending}`,
    isAdvisedAgainst: true,
  };
}

/** The grave issues of a release that the recommended one lacks. An issue of both is no reason against either. */
function objectionsTo(release: ReleaseHits, { best }: Advice): KnownIssue[] {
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
