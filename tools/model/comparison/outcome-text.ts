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
  const name = configurationNames.find((one) => setupOf({ ...configurations[one], topics: undefined }) === setup);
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
  const [ofSimulated, ofReal, both] = [tallyOf(simulated), tallyOf(real), tallyOf([...simulated, ...real])];
  if (both.events === 0) return t`Losses not measured.`;
  const counts = [
    ...(ofSimulated.events === 0 ? [] : [t`${ofSimulated.losing} of ${ofSimulated.events} simulated`]),
    ...(ofReal.events === 0 ? [] : [t`${ofReal.losing} of ${ofReal.events} real`]),
  ].join(t` and `);
  const largest = Math.max(...[...simulated, ...real].map(ordinaryLost));
  const size = largest === 0 ? '' : t` (up to ${largest.toLocaleString('en')})`;
  return sentences([
    both.losing === 0
      ? t`Losses in ${counts} events.`
      : t`Losses in ${counts} events, ${both.losingOrdinary} with ordinary messages${size}.`,
    ...(both.unrecovered === 0 ? [] : [t`No recovery in ${both.unrecovered}.`]),
  ]);
}

const sentences = (all: readonly string[]) => all.reduce((text, next) => t`${text} ${next}`);
