import { t, translatedCount } from '../../../base/text/language.ts';
import { secondsText } from '../../../base/text/units.ts';
import type { DisconnectionTrialResult, LossPeriod } from './disconnection-trial.ts';
import type { FailoverTrialResults, GroupFailoverResult } from './failover-trial.ts';
import { upgradeFindingPrefix } from '../../doctor/accepted.ts';

/** Whether known issues explain all that a trial found, and the operator has accepted each of them. */
export function areTrialIssuesAccepted(trial: DisconnectionTrialResult, accepted: readonly string[]): boolean {
  const issues = issuesShownBy(trial);
  return issues.length > 0 && issues.every((id) => accepted.includes(id));
}

export const issuesShownBy = (trial: DisconnectionTrialResult): readonly string[] =>
  trial.lost === null ? [] : (trial.knownIssues ?? []);

/**
 * Returns the groups that lost messages in a trial although their settings before the upgrade allowed no loss.
 * @param accepted the ids of the accepted known issues
 */
export function weakenedGroups(trial: FailoverTrialResults | null, accepted: readonly string[] = []): string[] {
  const killed = (trial?.groups ?? []).flatMap(({ group, wasSynchronous, lost }) =>
    wasSynchronous && lost ? group : [],
  );
  const cutOff = (trial?.disconnected ?? []).flatMap((result) =>
    result.wasSynchronous && result.lost && !areTrialIssuesAccepted(result, accepted) ? result.groups : [],
  );
  return [...new Set([...killed, ...cutOff])];
}

export function failoverLines({ groups, skipped }: FailoverTrialResults): string[] {
  const results = [
    ...groups.map((group) => ({
      group: group.group,
      text: t`the rehearsal froze the slaves, kept sending, and killed the master. ${resultText(group)}`,
    })),
    ...skipped.map(({ group, reason }) => ({ group, text: t`skipped, because ${reason}.` })),
  ];
  return [...Map.groupBy(results, ({ text }) => text)].map(
    ([text, same]) => t`Trial failover of ${same.map(({ group }) => group).join(', ')}: ${text}`,
  );
}

/**
 * Returns sentences that say how long each group took to recover without an operator, which is the purpose of
 * controller mode.
 */
export function recoveryLines({ elections = [], disconnected = [] }: FailoverTrialResults): string[] {
  const stop = (ms: number | null) =>
    ms === null ? t`writes did not resume without the old master` : t`writes resumed after ${secondsText(ms)}`;
  const lines = [
    ...elections.map(
      ({ group, stoppedMs }) =>
        t`The controllers replaced a killed master of ${group} without an operator, and ${stop(stoppedMs)}.`,
    ),
    ...disconnected.flatMap((trial) =>
      trial.lost === null
        ? []
        : t`The controllers replaced a disconnected master of ${trial.groups.join(', ')} without an operator, and ${stop(trial.stoppedMs)}.`,
    ),
  ];
  return lines.length === 0
    ? []
    : [...lines, t`Apache's clients can take up to pollNameServerInterval (30 s) longer to find a new master.`];
}

export function disconnectionText(result: DisconnectionTrialResult): string {
  const groups = result.groups.join(', ');
  if (result.lost === null)
    return t`It is unknown what a disconnected master of ${groups} loses, because that trial did not finish: ${result.reason}`;
  if (result.lost === 0)
    return t`With the final settings of ${groups}, a disconnected master lost no acknowledged message.`;
  const periodOf = (kind: LossPeriod['producer']) => {
    const period = result.losses?.find(({ producer }) => producer === kind);
    return period === undefined
      ? t`nothing`
      : t`what it sent for ${secondsText(period.ms)} (${translatedCount(period.lost, 'acknowledged message')})`;
  };
  const issues = issuesShownBy(result)
    .map((id) => upgradeFindingPrefix + id)
    .join(', ');
  const cause =
    issues !== ''
      ? t`The brokers' logs show the known issue ${issues}.`
      : result.violations?.length
        ? t`No known issue explains that, so it cannot be accepted.`
        : t`These settings allow that.`;
  return t`With the final settings of ${groups}, a disconnected master lost messages. A producer that kept its old route lost ${periodOf('stale route')}, and one that followed the routes lost ${periodOf('current route')}. ${cause}`;
}

function resultText({ wasSynchronous, sent, acknowledged, lost }: GroupFailoverResult): string {
  if (sent === 0) return t`The result is inconclusive, because no send reached the master.`;
  if (acknowledged === 0)
    return t`No message was acknowledged while the slaves were frozen, so no acknowledged message was lost.`;
  const messages = translatedCount(acknowledged, 'message');
  if (lost === null)
    return t`The master acknowledged ${messages} alone, after its slaves had left the SyncStateSet. The group has no master until that broker is back.`;
  const allowed = wasSynchronous
    ? t`The old settings allowed no loss.`
    : t`The old settings allowed that too: replication was asynchronous.`;
  return t`The master acknowledged ${messages} alone, and a slave that takes over is missing ${lost}. ${allowed}`;
}
