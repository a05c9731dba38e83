import { t, translatedCount } from '../../../base/text/language.ts';
import type { FailoverTrialResults, GroupFailoverResult } from './failover-trial.ts';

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
