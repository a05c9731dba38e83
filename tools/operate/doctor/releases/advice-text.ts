// Builds the sentences with which every command presents an `Advice`.
import { satisfies } from 'semver';
import { t, translated, translatedCount } from '../../../base/text/language.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { usageWarning } from '../../../model/known-issues/usages.ts';
import { type Advice, adviceForNamedReleases } from './advice.ts';
import { releasesCommand } from './compared-releases.ts';
import { hazardChangesFromCurrent } from './hazard-changes.ts';
import { openAccessIssueOf } from './hazards.ts';
import { issuesIfSlavesExist } from './known-issues.ts';
import { graveIssues, isFixedSecurityHole, hasPublishedResults, harmsWithoutCoincidence } from './severity.ts';
import type { RequiredMigration, ReleaseIssues } from './release-hits.ts';
import type { PlanGap } from './plan-gaps.ts';
import { unprovedKeysOf } from './proved-settings.ts';
import { advisedSettingsOf } from './upgraded-files.ts';

/**
 * Returns the full text of the advice: the hazards that the target release adds, removes and keeps, what to change, and
 * the limits of the comparison.
 * @param described the issues that the same output describes elsewhere
 */
export function adviceText(advice: Advice, described: readonly KnownIssue[] = []): string {
  return [
    hazardsText(advice, described),
    ...limitTexts(advice),
    ...dataKeyWarnings(advice),
    ...requiredChangeSentences(advice.target),
    ...cautionTexts(advice),
  ].reduce(joinSentences);
}

/**
 * Returns `adviceText`, followed by the `releases` command that gives the details; null if the running release is
 * unknown.
 */
export function adviceWithCommand(deployment: Deployment, described: readonly KnownIssue[] = []): string | null {
  const advice = adviceForNamedReleases(deployment);
  if (advice === null) return null;
  const otherMode =
    advice.controllerMode === 'unused' ? ' Controller mode has other hazards: add --goal controller-mode.' : '';
  return `${adviceText(advice, described)} ${releasesCommand(deployment, advice.from)} compares the releases.${otherMode}`;
}

/** Describes the hazards that the target release adds, removes and keeps, naming the most severe of each group. */
export function hazardsText(advice: Advice, described: readonly KnownIssue[] = []): string {
  const { target } = advice;
  const { added, removed, kept } = hazardChangesFromCurrent(target);
  const remaining = keptTexts(target, kept, described);
  if (!changesReleaseOrMode(advice)) return [nothingLaterText(advice), ...remaining].reduce(joinSentences);
  return [
    t`Compared with ${advice.from}, ${targetText(advice)} adds ${countText(added)}.`,
    ...gravestTexts(added),
    t`It removes ${countText(removed)}.`,
    ...removedIssuesToMention(target).map((issue) => t`Among them: ${issueClause(issue)}`),
    ...remaining,
  ].reduce(joinSentences);
}

/** Like `hazardsText`, but gives only the counts. It is for output that lists the issues separately. */
export function hazardCountsText(advice: Advice): string {
  const { added, removed } = hazardChangesFromCurrent(advice.target);
  const counts = changesReleaseOrMode(advice)
    ? t`Compared with ${advice.from}, ${targetText(advice)} adds ${countText(added)} and removes ${countText(removed)}.`
    : nothingLaterText(advice);
  return [counts, ...limitTexts(advice)].reduce(joinSentences);
}

/** Whether the target has a different release or mode than the brokers have now. */
export const changesReleaseOrMode = ({ target, from, controllerMode }: Advice): boolean =>
  target.version !== from || controllerMode === 'entered';

/**
 * Whether `rehearse` can rehearse the advised upgrade. Missing controllers are no obstacle, because an option of
 * `rehearse` supplies them.
 */
export const canRehearse = (advice: Advice): boolean =>
  (changesReleaseOrMode(advice) || advice.hasOlderServers) &&
  advice.planGaps.every((gap) => gap === 'controllers' || gap === 'controller files');

/** Selects the issues to mention by name from a sorted list: the first, and all others that need no rare timing. */
export function issuesToMention(issues: readonly KnownIssue[]): KnownIssue[] {
  return issues.filter((issue, i) => i === 0 || harmsWithoutCoincidence(issue));
}

/**
 * Selects the removed issue to mention by name. It prefers an issue that the target release fixes over one that is only
 * avoided by a setting or the mode.
 */
export function removedIssuesToMention(release: ReleaseIssues): KnownIssue[] {
  const { removed } = hazardChangesFromCurrent(release);
  const fixed = removed.filter(({ affected }) => !satisfies(release.version, affected));
  return (fixed.length > 0 ? fixed : removed).slice(0, 1);
}

function gravestTexts(issues: readonly KnownIssue[]): string[] {
  return issuesToMention(issues).map((issue, i) =>
    i === 0 ? t`The gravest: ${issueClause(issue)}` : t`Also: ${issueClause(issue)}`,
  );
}

const targetText = ({ target: { version }, controllerMode }: Advice) =>
  controllerMode === 'entered' ? t`controller mode on ${version}` : version;

const nothingLaterText = ({ from }: Advice) => t`Switchlab knows no release after ${from}.`;

function countText(issues: readonly KnownIssue[]): string {
  const losing = issues.filter(({ harm }) => harm === 'lost').length;
  return `${translatedCount(issues.length, 'confirmed issue')}${losing === 0 ? '' : t` (${losing} with data loss)`}`;
}

/** Describes the grave issues that both releases have, and their common security holes that a later release fixes. */
function keptTexts(release: ReleaseIssues, kept: readonly KnownIssue[], described: readonly KnownIssue[]): string[] {
  const grave = graveIssues(release).filter((issue) => kept.includes(issue));
  const holes = kept.filter((issue) => isFixedSecurityHole(issue) && !grave.includes(issue));
  return [
    ...severeIssueSentences(release.version, grave, described),
    ...holes.map((issue) => t`${release.version} has a security issue: ${issueClause(issue)}`),
  ];
}

/**
 * Returns one sentence for each of the given severe issues, which occur in normal operation or after a single failure.
 */
export function severeIssueSentences(
  version: string,
  issues: readonly KnownIssue[],
  described: readonly KnownIssue[] = [],
): string[] {
  return issues
    .filter(({ always, avoid }) => always !== true || avoid?.settings === undefined)
    .map((issue) =>
      issue.trigger === undefined
        ? titleWithEvidence(issue)
        : described.includes(issue)
          ? t`${version} still loses data when ${translated(issue.trigger)}.`
          : t`${version} still loses data when ${translated(issue.trigger)}: ${issueClause(issue)}`,
    );
}

/**
 * Returns sentences about the limits of the comparison. The issue counts mostly reflect how much each release was
 * tested, so they must not be read as a ranking.
 */
function limitTexts({ target: { version } }: Advice): string[] {
  const untested = hasPublishedResults(version) ? [] : [t`Switchlab has no published results for ${version}.`];
  return [...untested, t`No release is known to be safe.`];
}

export function dataKeyWarnings({ dataKeys, target: { version }, from }: Advice): string[] {
  return dataKeys.map(
    (key) => t`First set ${key}, or the data may be lost: see doctor --from ${from} --version ${version}.`,
  );
}

export function requiredChangeSentences(release: ReleaseIssues): string[] {
  const { migrations, current } = release;
  const texts: Record<RequiredMigration, string> = {
    accounts:
      openAccessIssueOf(current) === undefined
        ? t`Move the accounts to users and rules in the upgrade, which disables aclEnable.`
        : t`Every client has access today, despite aclEnable: move the accounts now (docs/reference/rehearse.md).`,
    'synchronous-master': t`Set inSyncReplicas = 2 and totalReplicas, or a SYNC_MASTER stops waiting.`,
  };
  return [...migrations.map((name) => texts[name]), ...settingTexts(release)];
}

function settingTexts(release: ReleaseIssues): string[] {
  const settings = advisedSettingsOf(release);
  const advised = Object.entries(settings).map(([key, value]) => `${key} = ${value}`);
  if (advised.length === 0) return [];
  const assumed = Object.keys(release.assumed);
  const assumption =
    assumed.length === advised.length
      ? t`The comparison assumes that.`
      : t`The comparison assumes only ${assumed.join(t` and `)}, as rehearse does.`;
  const unproved = unprovedKeysOf(settings);
  return [
    t`Set ${advised.join(t` and `)}.`,
    ...(assumed.length === 0 ? [] : [assumption]),
    ...(unproved.length === 0 ? [] : [t`No run proves the advice on ${unproved.join(t` and `)}.`]),
  ];
}

/** Returns sentences that say what the comparison does not cover, and what `rehearse` would need for this upgrade. */
export function cautionTexts(advice: Advice): string[] {
  return [
    ...(advice.hasBrokers ? [] : [t`This comparison does not cover brokers. Add their files.`]),
    ...advice.planGaps.map(gapText),
    ...loneMasterTexts(advice),
  ];
}

export const unknownReleaseText = (): string =>
  t`Your files show no release, so nothing is compared. Name the running release with --from.`;

function loneMasterTexts({ loneMasters, from, target }: Advice): string[] {
  if (loneMasters.length === 0) return [];
  const warnings = [...new Set([target.version, from])].flatMap((version) =>
    graveIssues({ hits: issuesIfSlavesExist(loneMasters, version) }).map(
      (issue) => t`With a slave, ${version} has this issue: ${issueClause(issue)}`,
    ),
  );
  return [t`If a master has a slave, add its file: this comparison assumes none.`, ...warnings];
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

/**
 * Returns warnings about the severe hazards that `version` adds. They must follow any statement that this version fixes
 * an issue.
 */
export function addedHazardWarnings(version: string, { from, releases }: Advice): string[] {
  const release = releases.find((release) => release.version === version);
  if (release === undefined) return [];
  const conditional = release.hits.filter(({ isConditional }) => isConditional).map(({ issue }) => issue);
  const added = hazardChangesFromCurrent(release).added.filter(
    (issue) => harmsWithoutCoincidence(issue) && !conditional.includes(issue),
  );
  return [
    ...conditional.map((issue) => usageWarning(version, issue)),
    ...added.map((issue) => `Compared with ${from}, ${version} adds this issue: ${issueClause(issue)}`),
  ];
}

/** Joins two sentences. The separator is translated, because Chinese has no space between sentences. */
export const joinSentences = (text: string, sentence: string): string => t`${text} ${sentence}`;

/** The title of an issue, for use after a colon. */
const issueClause = (issue: KnownIssue) =>
  titleWithEvidence(issue).replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase());
