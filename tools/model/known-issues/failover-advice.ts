// The sentences with which advice on a release for controller mode cites the measured failovers.
import { t, translated } from '../../base/text/language.ts';
import {
  failoversPagePath,
  type Layout,
  layouts,
  type MeasuredChoice,
  measuredChoices,
  recordedFailovers,
} from './failovers.ts';
import { usageIssuesOf, usageWarning } from './usages.ts';

/** @param layout null if the settings resemble no measured layout */
export function measuredOutcome(release: string, layout: Layout | null, all = recordedFailovers()): string {
  const own = measuredChoices(all).find((one) => one.release === release && one.layout === layout);
  return own === undefined
    ? t`Failovers of ${release} were not measured with these settings.`
    : t`With ${settingsText(own)}, ${release} ${outcomeText(own)}.`;
}

/** Advice for a former DLedger group, which has three replicas and waited for two of them. */
export function adviceAfterDledger(release: string | undefined): string {
  if (release === undefined)
    return 'No release is known to be safe. The releases command gives the main hazard of each.';
  return [...warningsOf(release), measuredOutcome(release, 'three'), `See ${failoversPagePath}.`].join(' ');
}

const warningsOf = (release: string) => usageIssuesOf(release).map((issue) => usageWarning(release, issue));

const settingsText = ({ layout, isLongLived }: MeasuredChoice) =>
  isLongLived
    ? t`allAckInSyncStateSet = true, timerEnableRetryUntilSuccess = true and ${translated(layouts[layout])}`
    : t`allAckInSyncStateSet = true and ${translated(layouts[layout])}`;

function outcomeText({ total, diverging, unchecked, losing, stalling, unexplained }: MeasuredChoice): string {
  const withoutLoss =
    diverging + unchecked === 0
      ? t`lost no message in ${total} measured failovers`
      : t`had no proven loss in ${total} measured failovers`;
  const loss = losing === 0 ? withoutLoss : t`lost data in ${losing} of ${total} measured failovers`;
  const checked = unchecked === 0 ? loss : t`${loss} (${unchecked} unknown)`;
  const all = diverging === 0 ? checked : t`${checked}, and replicas diverged in ${diverging}`;
  const harm = stalling === 0 ? all : t`${all}, and writes did not resume in ${stalling}`;
  return unexplained === 0 ? harm : t`${harm}; unexplained failures: ${unexplained}`;
}
