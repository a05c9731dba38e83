// The sentences with which every recommendation of a release for controller mode cites the measured failovers.
import { t, translated } from '../../base/text/language.ts';
import { patchedBuild } from './builds.ts';
import {
  failoversPagePath,
  type Layout,
  layouts,
  type MeasuredChoice,
  measuredChoices,
  patchedChoices,
  recordedFailovers,
} from './failovers.ts';
import { observedCauses } from './remaining-causes.ts';
import { usageIssuesOf, usageWarning } from './usages.ts';

/**
 * Names the stock release and settings that did best, when to avoid that release, and what the patched build did.
 * @param warnedOf a release whose usage warnings the caller gives
 */
export function measuredAnswer(all = recordedFailovers(), warnedOf?: string): string {
  const [best] = measuredChoices(all);
  if (best === undefined) return 'No release has been measured.';
  const choice = best.release + t` with ${settingsText(best)}`;
  const answer =
    best.losing + best.diverging === 0
      ? t`The best measured choice is ${choice}: it ${outcomeText(best)}.`
      : t`The least harmful stock choice is ${choice}: it ${outcomeText(best)}.`;
  return [answer, ...(best.release === warnedOf ? [] : warningsOf(best.release)), ...patchedOutcome(all, best)].join(
    ' ',
  );
}

function patchedOutcome(all: ReturnType<typeof recordedFailovers>, stock: MeasuredChoice): string[] {
  const [best] = patchedChoices(all);
  if (!best?.isComplete) return [];
  const { release, series } = patchedBuild();
  const name = t`${release} with patches ${series} (docs/patches.md; not an Apache release)`;
  const { stock: before, patched } = observedCauses();
  const outcome = t`${outcomeText(best)}; ${patched} of ${before} observed causes remain`;
  const settings = settingsText(best);
  return [settings === settingsText(stock) ? t`${name} ${outcome}.` : t`With ${settings}, ${name} ${outcome}.`];
}

/** @param layout null if the settings resemble no measured layout */
export function measuredOutcome(release: string, layout: Layout | null, all = recordedFailovers()): string {
  const own = measuredChoices(all).find((one) => one.release === release && one.layout === layout);
  return own === undefined
    ? t`Failovers of ${release} were not measured with these settings.`
    : t`With ${settingsText(own)}, ${release} ${outcomeText(own)}.`;
}

/** What was measured for a release, followed by the best choice if that is a better one. The caller gives the usage warnings of `release`. */
export function measuredText(release: string, layout: Layout | null, all = recordedFailovers()): string {
  const choices = measuredChoices(all);
  const own = choices.find((one) => one.release === release && one.layout === layout);
  const [result, answer] = [measuredOutcome(release, layout, all), measuredAnswer(all, release)];
  const isHarmless = own?.losing === 0 && own.diverging === 0 && own.stalling === 0 && own.isComplete;
  const sentences = isHarmless ? [result] : own === choices[0] ? [answer] : [result, answer];
  return t`${sentences.join(' ')} See ${failoversPagePath}.`;
}

/** Advice for a former DLedger group, which has three replicas and waited for two of them. */
export function adviceAfterDledger(release: string | undefined): string {
  if (release === undefined) return `${measuredAnswer()} See ${failoversPagePath}.`;
  return [...warningsOf(release), measuredText(release, 'three')].join(' ');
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
  const loss = losing === 0 ? withoutLoss : t`lost messages in ${losing} of ${total} measured failovers`;
  const checked = unchecked === 0 ? loss : t`${loss} (${unchecked} unknown)`;
  const all = diverging === 0 ? checked : t`${checked}, and replicas diverged in ${diverging}`;
  const harm = stalling === 0 ? all : t`${all}, and writes did not resume in ${stalling}`;
  return unexplained === 0 ? harm : t`${harm}; unexplained failures: ${unexplained}`;
}
