// The tables of the comparison of modes and releases on the page of measurements: losses, configurations and costs.
import { t } from '../../base/text/language.ts';
import { markdownTable } from '../../base/text/table.ts';
import {
  testConditionsVersion,
  configurationNames,
  configurations,
  outageEventNames,
  type MeasurementMethod,
  measurementMethods,
  configurationFingerprint,
} from '../../model/comparison/configurations.ts';
import { ordinaryMessagesLost, countOutageEvents, topicsLost } from '../../model/comparison/figures.ts';
import { configurationNotes } from '../../model/comparison/notes.ts';
import {
  type CostRecord,
  currentEvents,
  specialMessageKinds,
  type OutageOutcome,
  recordedCosts,
} from '../../model/comparison/records.ts';

const table = ([headings, ...rows]: readonly (readonly string[])[]) => markdownTable(headings!, rows).join('\n');
const methodNames = Object.keys(measurementMethods) as MeasurementMethod[];

/** The configurations that the pages show. The only patched build among them is the one with all patches. */
export const shownConfigurations = configurationNames.filter((name) => !Array.isArray(configurations[name].patches));

/** Returns a table of what each configuration lost, with a row for each method by which it was measured. */
export function comparedLossesTable(): string {
  const rows = shownConfigurations.flatMap((name) =>
    methodNames.flatMap((method) => {
      const all = currentEvents(name, method);
      return all.length === 0 ? [] : [[`\`${name}\``, method, totalText(all), losingEventsText(all), lostText(all)]];
    }),
  );
  return table([['Configuration', 'Method', 'Events with a loss', 'By event', 'Lost in all'], ...rows]);
}

export function comparedConfigurationsTable(): string {
  const measured = shownConfigurations.filter((name) =>
    methodNames.some((method) => currentEvents(name, method).length > 0),
  );
  const rows = measured.map((name) => {
    const { cost = '', risk = '' } = configurationNotes()[name] ?? {};
    return [`\`${name}\``, `\`${configurationFingerprint(configurations[name])}\``, `${cost} ${risk}`.trim()];
  });
  return table([['Configuration', 'Release, mode, replicas and settings', 'Notes (model-labelled)'], ...rows]);
}

export const comparisonHardware = (): string[] =>
  shownConfigurations
    .flatMap((name) => methodNames.flatMap((method) => currentEvents(name, method)))
    .map(({ hardware }) => hardware);

type Sample = CostRecord['samples'][number];

/**
 * Returns the table of the throughput and latency of each flush and acknowledgement setting, as ratios to the default
 * settings. Each ratio compares two samples from the same round.
 */
export function costsTable(
  record = recordedCosts().findLast((cost) => cost.conditions === testConditionsVersion),
): string {
  if (record === undefined) return t`Costs not measured.`;
  const bySetting = Map.groupBy(
    record.samples,
    (sample) => `\`${sample.flushDiskType}\`, \`allAckInSyncStateSet=${sample.allAck}\``,
  );
  const [defaults] = bySetting.values();
  const ratioOf = (settingSamples: readonly Sample[], key: 'perSecond' | 'latencyMicros') =>
    settingSamples === defaults
      ? '1'
      : medianAndRangeText(settingSamples.map((sample, round) => sample[key] / defaults![round]![key]));
  const rows = Array.from(bySetting, ([name, settingSamples]) => [
    name,
    ratioOf(settingSamples, 'perSecond'),
    ratioOf(settingSamples, 'latencyMicros'),
    medianAndRangeText(settingSamples.map(({ flushMicros }) => flushMicros / 1000)),
  ]);
  return table([
    [
      `${record.release}, ${record.hardware}`,
      t`Rate, as a ratio`,
      t`Latency, as a ratio`,
      t`One flush of this disk, in ms`,
    ],
    ...rows,
  ]);
}

/** Formats values as their median, followed by their range. */
function medianAndRangeText(values: readonly number[]): string {
  const sorted = values.toSorted((a, b) => a - b).map((value) => value.toFixed(2));
  return `${sorted[sorted.length >> 1]} (${sorted[0]}–${sorted.at(-1)})`;
}

function totalText(all: readonly OutageOutcome[]): string {
  const { losing, unrecovered } = countOutageEvents(all);
  const unknown = all.filter(({ lost }) => lost === null).length;
  const parts = [
    `${losing} of ${all.length}`,
    ...(unknown === 0 ? [] : [`${unknown} unknown`]),
    ...(unrecovered === 0 ? [] : [`${unrecovered} not recovered`]),
  ];
  return parts.join('; ');
}

function losingEventsText(all: readonly OutageOutcome[]): string {
  const parts = outageEventNames.flatMap((name) => {
    const { losing, events } = countOutageEvents(all.filter(({ event }) => event === name));
    return losing === 0 ? [] : `${name} ${losing}/${events}`;
  });
  return parts.join(', ');
}

const kindNames = { timer: 'timer', transaction: 'transactional', retry: 'retry', pop: 'POP' } as const;

function lostText(all: readonly OutageOutcome[]): string {
  const counters: (readonly [name: string, countIn: (outcome: OutageOutcome) => number])[] = [
    ['ordinary', ordinaryMessagesLost],
    ...specialMessageKinds.map((kind) => [kindNames[kind], ({ lost }: OutageOutcome) => lost?.[kind] ?? 0] as const),
    ['topics', topicsLost],
  ];
  const parts = counters.flatMap(([name, countIn]) => {
    const total = all.reduce((sum, outcome) => sum + countIn(outcome), 0);
    return total === 0 ? [] : `${total.toLocaleString('en')} ${name}`;
  });
  return parts.join(', ');
}
