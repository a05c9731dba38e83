import { t, translatedCount } from '../../../base/text/language.ts';
import type { Disconnection } from './disconnection-trial.ts';
import type { FailoverTrial, GroupFailover } from './failover-trial.ts';

/** The groups that lost messages although their old settings allowed no loss. */
export function weakenedGroups(trial: FailoverTrial | null): string[] {
  const killed = (trial?.groups ?? []).flatMap(({ group, wasSynchronous, lost }) =>
    wasSynchronous && lost ? group : [],
  );
  const cutOff = (trial?.disconnected ?? []).flatMap(({ groups, wasSynchronous, lost }) =>
    wasSynchronous && lost ? groups : [],
  );
  return [...new Set([...killed, ...cutOff])];
}

export function failoverLines({ groups, skipped }: FailoverTrial): string[] {
  const results = [
    ...groups.map((one) => ({
      group: one.group,
      text: t`the rehearsal froze the slaves, kept sending, and killed the master. ${resultText(one)}`,
    })),
    ...skipped.map(({ group, reason }) => ({ group, text: t`skipped, because ${reason}.` })),
  ];
  return [...Map.groupBy(results, ({ text }) => text)].map(
    ([text, same]) => t`Trial failover of ${same.map(({ group }) => group).join(', ')}: ${text}`,
  );
}

export function disconnectionText(result: Disconnection): string {
  const groups = result.groups.join(', ');
  if (result.lost === null)
    return t`It is unknown what a disconnected master of ${groups} loses, because that trial did not finish: ${result.reason}`;
  return t`With the final settings of ${groups}, a disconnected master lost ${result.lost} of ${result.acknowledged} acknowledged messages.`;
}

function resultText({ wasSynchronous, sent, acknowledged, lost }: GroupFailover): string {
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
