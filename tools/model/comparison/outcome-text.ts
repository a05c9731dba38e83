// The words in which the commands state the comparison.
import { t } from '../../base/text/language.ts';
import type { Layout } from '../known-issues/failovers.ts';
import { usageIssuesOf, usageWarning } from '../known-issues/usages.ts';
import { type ConfigurationName, configurationNames, configurations, setupOf } from './configurations.ts';
import { ordinaryLost, tallyOf } from './figures.ts';
import { currentEvents, type Outcome, recordedEvents } from './records.ts';

export const comparisonPagePath = 'docs/reference/comparison.md';

/** A kind of broker group that the comparison has. */
export type Shape = Layout | 'fixed' | 'dledger';

const shapes = (): Record<Shape, readonly [ConfigurationName, text: string]> => ({
  pair: ['pair', t`two replicas`],
  three: ['three-min-2', t`three replicas and minInSyncReplicas = 2`],
  fixed: ['fixed', t`a SYNC_MASTER with inSyncReplicas = 2`],
  dledger: ['dledger', 'DLedger'],
});

/** The losses of an official release. @param shape null if the settings resemble no measured ones */
export function measuredOutcome(release: string, shape: Shape | null, all = recordedEvents()): string {
  const [base, text] = shape === null ? [] : shapes()[shape];
  const setup = base && setupOf({ ...configurations[base], release });
  const name = configurationNames.find((name) => setupOf({ ...configurations[name], topics: undefined }) === setup);
  if (name === undefined) return t`Failovers of ${release} were not measured with these settings.`;
  const losses = lossText(currentEvents(name, 'simulated', all), currentEvents(name, 'namespaces', all));
  const { topics } = configurations[name];
  const cluster = topics === undefined ? text : t`${text} (only ${topics} topics)`;
  return t`${release} with SYNC_FLUSH and ${cluster}: ${losses.replace(/^./, (letter) => letter.toLowerCase())}`;
}

/** The hazards for a former DLedger group, which has three replicas and waited for two of them. */
export function adviceAfterDledger(release: string | undefined): string {
  if (release === undefined)
    return 'No release is known to be safe. The releases command gives the main hazard of each.';
  const warnings = usageIssuesOf(release).map((issue) => usageWarning(release, issue));
  return [...warnings, measuredOutcome(release, 'three'), `See ${comparisonPagePath}.`].join(' ');
}

function lossText(simulated: readonly Outcome[], real: readonly Outcome[]): string {
  const ofSimulated = tallyOf(simulated);
  const ofReal = tallyOf(real);
  const both = tallyOf([...simulated, ...real]);
  if (both.events === 0) return t`Losses not measured.`;
  const counts = countsText(ofSimulated, ofReal);
  const largest = Math.max(...[...simulated, ...real].map(ordinaryLost));
  const size = largest === 0 ? '' : t` (up to ${largest.toLocaleString('en')})`;
  return sentences([
    both.losing === 0
      ? noLossText(ofSimulated, ofReal)
      : t`Losses in ${counts} events, ${both.losingOrdinary} with ordinary messages${size}.`,
    ...(both.unrecovered === 0 ? [] : [t`No recovery in ${both.unrecovered}.`]),
  ]);
}

type Tally = ReturnType<typeof tallyOf>;

function countsText(simulated: Tally, real: Tally): string {
  if (real.events === 0) return t`${simulated.losing} of ${simulated.events} simulated`;
  if (simulated.events === 0) return t`${real.losing} of ${real.events} real`;
  return t`${simulated.losing} of ${simulated.events} simulated and ${real.losing} of ${real.events} real`;
}

/** Chinese says "none of either" instead of two zeros, so that case is a sentence of its own. */
function noLossText(simulated: Tally, real: Tally): string {
  return simulated.events > 0 && real.events > 0
    ? t`Losses in 0 of ${simulated.events} simulated and 0 of ${real.events} real events.`
    : t`Losses in ${countsText(simulated, real)} events.`;
}

const sentences = (all: readonly string[]) => all.reduce((text, next) => t`${text} ${next}`);
