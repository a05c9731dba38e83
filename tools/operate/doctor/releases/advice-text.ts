// The sentences in which every command states an `Advice`.
import { satisfies } from 'semver';
import { t, translated, translatedCount } from '../../../base/text/language.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { usageWarning } from '../../../model/known-issues/usages.ts';
import { type Advice, adviceOn } from './advice.ts';
import { releasesCommand } from './compared-releases.ts';
import { changesOf } from './hazard-changes.ts';
import { openAccessOf } from './hazards.ts';
import { hitsWithSlaves } from './known-issues.ts';
import { graveIssues, isFixedHole, isTested, needsNoCoincidence } from './severity.ts';
import type { Migration, ReleaseHits } from './release-hits.ts';
import type { PlanGap } from './plan-gaps.ts';
import { unprovedKeysOf } from './proved-settings.ts';
import { advisedSettingsOf } from './upgraded-files.ts';

/**
 * The hazards that the target adds, removes and keeps, what to change, and the limits of the comparison.
 * @param described the issues that the same output describes elsewhere
 */
export function adviceText(advice: Advice, described: readonly KnownIssue[] = []): string {
  return [
    hazardsText(advice, described),
    ...limitTexts(advice),
    ...dataTexts(advice),
    ...changeTexts(advice.target),
    ...cautionTexts(advice),
  ].reduce(followedBy);
}

/** `adviceText` with the command that explains it; null if the running release is unknown. */
export function adviceWithCommand(deployment: Deployment, described: readonly KnownIssue[] = []): string | null {
  const advice = adviceOn(deployment);
  if (advice === null) return null;
  const otherMode =
    advice.controllerMode === 'unused' ? ' Controller mode has other hazards: add --goal controller-mode.' : '';
  return `${adviceText(advice, described)} ${releasesCommand(deployment, advice.from)} compares the releases.${otherMode}`;
}

/** The hazards that the target adds, removes and keeps, the gravest of each by name. */
export function hazardsText(advice: Advice, described: readonly KnownIssue[] = []): string {
  const { target } = advice;
  const { added, removed, kept } = changesOf(target);
  const remaining = keptTexts(target, kept, described);
  if (!isChange(advice)) return [nothingLaterText(advice), ...remaining].reduce(followedBy);
  return [
    t`Compared with ${advice.from}, ${targetText(advice)} adds ${countText(added)}.`,
    ...gravestTexts(added),
    t`It removes ${countText(removed)}.`,
    ...gravestRemovedOf(target).map((issue) => t`Among them: ${issueClause(issue)}`),
    ...remaining,
  ].reduce(followedBy);
}

/** The counts of `hazardsText`, for an output that lists the issues itself. */
export function answerText(advice: Advice): string {
  const { added, removed } = changesOf(advice.target);
  const counts = isChange(advice)
    ? t`Compared with ${advice.from}, ${targetText(advice)} adds ${countText(added)} and removes ${countText(removed)}.`
    : nothingLaterText(advice);
  return [counts, ...limitTexts(advice)].reduce(followedBy);
}

/** Whether the target has another release or mode than the brokers have now. */
export const isChange = ({ target, from, controllerMode }: Advice): boolean =>
  target.version !== from || controllerMode === 'entered';

/** Missing controllers take only an option of `rehearse`. */
export const canRehearse = (advice: Advice): boolean =>
  (isChange(advice) || advice.hasOlderServers) &&
  advice.planGaps.every((gap) => gap === 'controllers' || gap === 'controller files');

/** The issues of a list that are named: all that need no coincidence, or else the first. */
export function gravestOf(issues: readonly KnownIssue[]): KnownIssue[] {
  return issues.filter((issue, i) => i === 0 || needsNoCoincidence(issue));
}

/**
 * The removed issue that is named. If a release still has an issue, only a setting or the mode removes it, which is no
 * fix.
 */
export function gravestRemovedOf(release: ReleaseHits): KnownIssue[] {
  const { removed } = changesOf(release);
  const fixed = removed.filter(({ affected }) => !satisfies(release.version, affected));
  return (fixed.length > 0 ? fixed : removed).slice(0, 1);
}

function gravestTexts(issues: readonly KnownIssue[]): string[] {
  return gravestOf(issues).map((issue, i) =>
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

/** The gravest issue that both releases have, and their security holes that a later release fixes. */
function keptTexts(release: ReleaseHits, kept: readonly KnownIssue[], described: readonly KnownIssue[]): string[] {
  const grave = graveIssues(release).filter((issue) => kept.includes(issue));
  const holes = kept.filter((issue) => isFixedHole(issue) && issue !== grave[0]);
  return [
    ...graveTexts(release.version, grave.slice(0, 1), described),
    ...holes.map((issue) => t`${release.version} has a security issue: ${issueClause(issue)}`),
  ];
}

/** One sentence for each issue that needs at most one failure. */
export function graveTexts(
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

/** The counts mostly show how much each release was tested, so they must not read as a ranking. */
function limitTexts({ target: { version } }: Advice): string[] {
  const untested = isTested(version) ? [] : [t`Switchlab has no published results for ${version}.`];
  return [...untested, t`No release is known to be safe.`];
}

export function dataTexts({ dataKeys, target: { version }, from }: Advice): string[] {
  return dataKeys.map(
    (key) => t`First set ${key}, or the data may be lost: see doctor --from ${from} --version ${version}.`,
  );
}

export function changeTexts(release: ReleaseHits): string[] {
  const { migrations, current } = release;
  const texts: Record<Migration, string> = {
    accounts:
      openAccessOf(current) === undefined
        ? t`Move the accounts to users and rules in the upgrade, which disables aclEnable.`
        : t`Every client has access today, despite aclEnable: move the accounts now (docs/reference/rehearse.md).`,
    'synchronous-master': t`Set inSyncReplicas = 2 and totalReplicas, or a SYNC_MASTER stops waiting.`,
  };
  return [...migrations.map((name) => texts[name]), ...settingTexts(release)];
}

function settingTexts(release: ReleaseHits): string[] {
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
    ...(unproved.length === 0 ? [] : [t`The advice on ${unproved.join(t` and `)} comes from the source code.`]),
  ];
}

/** What the comparison does not cover, and what `rehearse` lacks for this upgrade. */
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
    graveIssues({ hits: hitsWithSlaves(loneMasters, version) }).map(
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

/** The sentences that must follow the statement that `version` fixes an issue: the grave hazards that it adds. */
export function cautionsAbout(version: string, { from, releases }: Advice): string[] {
  const release = releases.find((release) => release.version === version);
  if (release === undefined) return [];
  const conditional = release.hits.filter(({ isConditional }) => isConditional).map(({ issue }) => issue);
  const added = changesOf(release).added.filter((issue) => needsNoCoincidence(issue) && !conditional.includes(issue));
  return [
    ...conditional.map((issue) => usageWarning(version, issue)),
    ...added.map((issue) => `Compared with ${from}, ${version} adds this issue: ${issueClause(issue)}`),
  ];
}

/** Chinese has no space between sentences. */
export const followedBy = (text: string, sentence: string): string => t`${text} ${sentence}`;

/** The title of an issue, for use after a colon. */
const issueClause = (issue: KnownIssue) =>
  titleWithEvidence(issue).replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase());
