// What the cluster can lose after the upgrade, according to its settings and the known issues of its release.
import { translated, translatedCount, t } from '../../../base/text/language.ts';
import { isSynchronous, possibleMasters } from '../../../lab/upgrade/script/synchronous-replication.ts';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import { type KnownIssue, occursWithoutCoincidence } from '../../../model/known-issues/known-issue.ts';
import { upgradeFindingPrefix } from '../../doctor/accepted.ts';
import { runsAtEnd } from '../plan/steps-on.ts';
import type { UserFiles } from '../runbook/planned-deployments.ts';
import type { AcceptanceResult } from './acceptance.ts';
import { flushModeOf } from './guarantees.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';

export interface KnownLossIssue {
  readonly id: string;
  readonly title: string;
  /** True if the issue can lose messages without any rare coincidence. */
  readonly isGrave: boolean;
  /** True if the upgrade introduces the issue: the cluster does not have it before. */
  readonly isAdded: boolean;
  readonly isAccepted: boolean;
}

/** The ways in which the upgraded cluster can lose messages. These fields appear in the JSON output. */
export interface DataLossExposure {
  /**
   * The known issues that can lose messages; null if Switchlab does not know the new release, and therefore does not
   * know its issues.
   */
  readonly knownLosses: readonly KnownLossIssue[] | null;
  /** The groups whose master acknowledges a message before a slave has it. */
  readonly asynchronousGroups: readonly string[];
  /** The groups whose master acknowledges a message before it is on disk. */
  readonly unflushedGroups: readonly string[];
  /** Those of `unflushedGroups` that are in DLedger mode, in which no setting changes that. */
  readonly dledgerGroups?: readonly string[];
}

export function assessDataLossExposure(
  { members, script, to }: UserFiles,
  { remaining, added }: Record<'remaining' | 'added', readonly KnownIssue[]>,
  { accepted }: AcceptanceResult,
): DataLossExposure {
  const knownLosses = remaining
    .filter(({ harm }) => harm === 'lost')
    .map((issue) => ({
      id: issue.id,
      title: translated(issue.title),
      isGrave: occursWithoutCoincidence(issue),
      isAdded: added.includes(issue),
      isAccepted: accepted.some(({ name }) => name === issue.id),
    }));
  const states = script.at(-1)?.states;
  const running = members.filter(
    (member) => member.role === 'broker' && states !== undefined && runsAtEnd(script, member),
  );
  const groups = Array.from(
    Map.groupBy(running, ({ group }) => group!),
    ([name, replicas]) => {
      const finals = replicas.map((replica) => states!.after(replica));
      return { name, replicas: finals.map(({ settings }) => settings), target: finals[0]!.target };
    },
  );
  const asynchronous = groups.filter((group) => !isSynchronous(group));
  const unflushed = groups.filter(({ replicas }) =>
    possibleMasters(replicas).some((config) => flushModeOf(config) !== 'SYNC_FLUSH'),
  );
  const isListed = to.rocketmq !== null && (knownLosses.length > 0 || listedReleases().includes(to.rocketmq));
  return {
    knownLosses: isListed ? knownLosses : null,
    asynchronousGroups: asynchronous.map(({ name }) => name),
    unflushedGroups: unflushed.map(({ name }) => name),
    dledgerGroups: unflushed.filter(({ replicas }) => roleModeOf(replicas[0]!) === 'dledger').map(({ name }) => name),
  };
}

/**
 * Summarizes in a few sentences how the upgraded cluster can lose messages. Grave issues, which need no coincidence,
 * are named individually.
 */
export function exposureSentences(exposure: DataLossExposure): string[] {
  const { knownLosses } = exposure;
  const bySettings = lossesBySettings(exposure);
  if (knownLosses === null) return [...bySettings, t`The known issues of this release are not recorded.`];
  const grave = knownLosses
    .filter(({ isGrave }) => isGrave)
    .map(({ id, title, isAdded, isAccepted }) => {
      const status = isAccepted ? t`accepted` : isAdded ? t`new, and not accepted` : t`as before the upgrade`;
      return `${title} (${upgradeFindingPrefix}${id}: ${status})`;
    });
  const rare = knownLosses.filter(({ isGrave }) => !isGrave);
  const added = rare.filter(({ isAdded }) => isAdded).length;
  const ofRare =
    rare.length === 0
      ? []
      : [
          t`Known issues that lose messages under rare conditions: ${rare.length}, of which this upgrade adds ${added}. The runbook lists them under "Verification".`,
        ];
  const all = [...bySettings, ...grave, ...ofRare];
  return all.length > 0 ? all : [t`No loss is known, which does not prove that there is none.`];
}

/** Says how these groups can lose messages after the upgrade, other than by a risk that needs an `--accept` entry. */
export function standingLossSentences(
  exposure: DataLossExposure,
  groups: readonly string[],
  entries: readonly string[],
): string[] {
  const { knownLosses, asynchronousGroups, unflushedGroups, dledgerGroups = [] } = exposure;
  const among = (some: readonly string[]) => some.filter((group) => groups.includes(group));
  const bySettings = lossesBySettings({
    knownLosses,
    asynchronousGroups: among(asynchronousGroups),
    unflushedGroups: among(unflushedGroups),
    dledgerGroups: among(dledgerGroups),
  });
  if (knownLosses === null) return [...bySettings, t`The known issues of this release are not recorded.`];
  const grave = knownLosses.filter(({ id, isGrave }) => isGrave && !entries.includes(id));
  return [...bySettings, ...grave.map(({ title }) => title)];
}

/** Lists the known issues that lose messages under rare conditions, and that the cluster has before the upgrade too. */
export function remainingRareLossTexts({ knownLosses }: DataLossExposure): string[] {
  return (knownLosses ?? [])
    .filter(({ isGrave, isAdded }) => !isGrave && !isAdded)
    .map(({ id, title }) => `${title} (${id})`);
}

function lossesBySettings(exposure: DataLossExposure): string[] {
  const { asynchronousGroups, dledgerGroups = [] } = exposure;
  const unflushedGroups = exposure.unflushedGroups.filter((group) => !dledgerGroups.includes(group));
  const sentences: string[] = [];
  if (asynchronousGroups.length > 0)
    sentences.push(
      t`The last messages of a lost master, because no slave confirms the sends to ${groupsText(asynchronousGroups)}.`,
    );
  if (unflushedGroups.length > 0)
    sentences.push(
      t`The last messages before a power loss, because the sends to ${groupsText(unflushedGroups)} do not wait for the disk (ASYNC_FLUSH).`,
    );
  if (dledgerGroups.length > 0)
    sentences.push(
      t`The last messages before a power loss, because DLedger mode ignores flushDiskType, and the sends to ${groupsText(dledgerGroups)} do not wait for the disk.`,
    );
  return sentences;
}

const groupsNamedMax = 8;

export function groupsText(groups: readonly string[], namedMax = groupsNamedMax): string {
  return groups.length > namedMax ? translatedCount(groups.length, 'group') : groups.join(', ');
}
