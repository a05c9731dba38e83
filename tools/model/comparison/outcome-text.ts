// The sentences in which commands report the results of the comparison.
import { t } from '../../base/text/language.ts';
import type { MeasuredLayout } from '../known-issues/failovers.ts';
import { usageDependentIssues, usageWarning } from '../known-issues/usages.ts';
import {
  type ConfigurationName,
  configurationNames,
  configurations,
  configurationFingerprint,
} from './configurations.ts';
import { ordinaryMessagesLost, countOutageEvents } from './figures.ts';
import { currentEvents, type OutageOutcome, recordedEvents } from './records.ts';

export const comparisonPagePath = 'docs/measurements.md#modes-compared';

/** A kind of broker group that the comparison covers. */
export type ComparedGroupShape = MeasuredLayout | 'fixed' | 'dledger';

const shapes = (): Record<ComparedGroupShape, readonly [ConfigurationName, text: string]> => ({
  pair: ['pair', t`two replicas`],
  three: ['three-min-2', t`three replicas and minInSyncReplicas = 2`],
  fixed: ['fixed', t`a SYNC_MASTER with inSyncReplicas = 2`],
  dledger: ['dledger', 'DLedger'],
});

/**
 * Describes the measured losses of an official release.
 * @param shape the kind of broker group, or null if its settings resemble none that were measured
 */
export function describeMeasuredLosses(
  release: string,
  shape: ComparedGroupShape | null,
  all = recordedEvents(),
): string {
  const [base, text] = shape === null ? [] : shapes()[shape];
  const setup = base && configurationFingerprint({ ...configurations[base], release });
  const name = configurationNames.find(
    (name) => configurationFingerprint({ ...configurations[name], topics: undefined }) === setup,
  );
  if (name === undefined) return t`Failovers of ${release} were not measured with these settings.`;
  const losses = lossText(currentEvents(name, 'simulated', all), currentEvents(name, 'namespaces', all));
  const { topics } = configurations[name];
  const cluster = topics === undefined ? text : t`${text} (only ${topics} topics)`;
  return t`${release} with SYNC_FLUSH and ${cluster}: ${losses.replace(/^./, (letter) => letter.toLowerCase())}`;
}

/**
 * Returns the warnings about a release for a group that is leaving DLedger mode. Such a group has three replicas, and
 * waited for two of them.
 */
export function adviceAfterDledger(release: string | undefined): string {
  if (release === undefined)
    return 'No release is known to be safe. The releases command gives the main hazard of each.';
  const warnings = usageDependentIssues(release).map((issue) => usageWarning(release, issue));
  return [...warnings, describeMeasuredLosses(release, 'three'), `See ${comparisonPagePath}.`].join(' ');
}

function lossText(simulated: readonly OutageOutcome[], real: readonly OutageOutcome[]): string {
  const ofSimulated = countOutageEvents(simulated);
  const ofReal = countOutageEvents(real);
  const both = countOutageEvents([...simulated, ...real]);
  if (both.events === 0) return t`Losses not measured.`;
  const counts = countsText(ofSimulated, ofReal);
  const largest = Math.max(...[...simulated, ...real].map(ordinaryMessagesLost));
  const size = largest === 0 ? '' : t` (up to ${largest.toLocaleString('en')})`;
  return sentences([
    both.losing === 0
      ? noLossText(ofSimulated, ofReal)
      : t`Losses in ${counts} events, ${both.losingOrdinary} with ordinary messages${size}.`,
    ...(both.unrecovered === 0 ? [] : [t`No recovery in ${both.unrecovered}.`]),
  ]);
}

type Tally = ReturnType<typeof countOutageEvents>;

function countsText(simulated: Tally, real: Tally): string {
  if (real.events === 0) return t`${simulated.losing} of ${simulated.events} simulated`;
  if (simulated.events === 0) return t`${real.losing} of ${real.events} real`;
  return t`${simulated.losing} of ${simulated.events} simulated and ${real.losing} of ${real.events} real`;
}

/**
 * Returns the sentence for no losses. If both counts are 0, it is a separate translatable sentence, because Chinese
 * says "none of either" instead of giving two zeros.
 */
function noLossText(simulated: Tally, real: Tally): string {
  return simulated.events > 0 && real.events > 0
    ? t`Losses in 0 of ${simulated.events} simulated and 0 of ${real.events} real events.`
    : t`Losses in ${countsText(simulated, real)} events.`;
}

const sentences = (all: readonly string[]) => all.reduce((text, next) => t`${text} ${next}`);
