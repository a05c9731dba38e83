// The words in which the analysis and the commands state the comparison.
import { currentLanguage, t } from '../../base/text/language.ts';
import type { Layout } from '../known-issues/failovers.ts';
import { usageIssuesOf, usageWarning } from '../known-issues/usages.ts';
import type { Choice } from './choices.ts';
import {
  type ConfigurationName,
  configurationNames,
  configurations,
  events,
  methods,
  settingLines,
  setupOf,
} from './configurations.ts';
import { ordinaryLost, stopRange, tallyOf } from './figures.ts';
import { currentEvents, type Outcome, recordedEvents } from './records.ts';

export const comparisonPagePath = 'docs/reference/comparison.md';

/** The settings that the reader must add to those that all choices share. */
const replicationKeys = /^(inSyncReplicas|allAckInSyncStateSet|minInSyncReplicas)=/;

/** The table "What to run", with its headings as the first row. */
export function choiceRows(choices: readonly Choice[]): string[][] {
  const rows = choices.map(({ need, advised: { id, name, cost, risk, trial, simulated, real } }) => {
    const settings = settingLines(configurations[id]).filter((line) => replicationKeys.test(line));
    const stop = real.length === 0 ? t`Outage not measured.` : t`Writes stopped for ${stopRange(real, 'writes')} s.`;
    return [
      local(need),
      [local(name), ...settings].join(', '),
      sentences([local(cost), stop]),
      sentences([local(risk), lossText(simulated, real), ...(trial === null ? [] : [local(trial)])]),
    ];
  });
  return [[t`You need`, t`Run`, t`It costs`, t`What can still go wrong`], ...rows];
}

/** What the evidence leaves open. */
export function choiceDoubts(choices: readonly Choice[]): string[] {
  const isComplete = choices.every(({ advised, rivals }) =>
    [advised, ...rivals].every(({ simulated }) => simulated.length >= methods.simulated.sample * events.length),
  );
  const confirmed = choices.filter(({ advised }) => advised.real.length >= methods.namespaces.sample * events.length);
  const rowsWhere = (test: (choice: Choice) => boolean) =>
    choices.flatMap((one, i) => (test(one) ? i + 1 : [])).join(', ');
  const untried = rowsWhere(({ advised }) => advised.trial === null);
  const open = choices.flatMap(({ rivals }, i) =>
    rivals.length === 0 ? [] : t`row ${i + 1} from ${rivals.map(({ name }) => `"${local(name)}"`).join(t` or `)}`,
  );
  return [
    ...(isComplete
      ? []
      : [
          t`The advice is provisional: the sample is short of ${methods.simulated.sample} simulated events of each kind.`,
        ]),
    ...(confirmed.length >= 2 ? [] : [t`The two best choices are not yet confirmed on real processes.`]),
    ...(open.length === 0 ? [] : [t`The evidence cannot separate ${open.join('; ')}.`]),
    ...(untried === '' ? [] : [t`Rows without an independent trial: ${untried}.`]),
  ];
}

/** A kind of broker group that the comparison has. */
export type Shape = Layout | 'fixed' | 'dledger';

const shapes = (): Record<Shape, readonly [ConfigurationName, text: string]> => ({
  pair: ['pair', t`two replicas`],
  three: ['three-min-2', t`three replicas and minInSyncReplicas = 2`],
  fixed: ['fixed', 'inSyncReplicas = 2'],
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

/** Advice for a former DLedger group, which has three replicas and waited for two of them. */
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

const local = ({ en, zh }: Choice['need']) => (currentLanguage() === 'en' ? en : zh);
const sentences = (all: readonly string[]) => all.reduce((text, next) => t`${text} ${next}`);
