import { isDeepStrictEqual } from 'node:util';
import { speedObservationName } from '../../lab/actions/clients/sending-speed.ts';
import { SetupError } from '../../base/errors.ts';
import { failoverCostSummary } from './cost.ts';
import type { JournalEntry } from './journal.ts';
import { readUserConfig, type UserConfigParts } from './user-config.ts';
import { deleteEvidenceExcept, type ScheduleRunOptions, runSchedules } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';

/** One set of the user's configuration files that a campaign runs with. */
export interface ConfigVariant {
  /** The path as the user typed it. */
  readonly name: string;
  readonly given: UserConfigParts;
  /** How the campaign's cluster differs from the files. */
  readonly notes: readonly string[];
}

/**
 * Reads one or two folders of configuration files. Throws `SetupError`, also if the two have the same relevant
 * settings.
 */
export function readConfigVariants(typed: readonly string[]): ConfigVariant[] {
  const variants = typed.map((name) => Object.assign({ name }, readUserConfig(name)));
  const [first, second] = variants;
  if (first !== undefined && isDeepStrictEqual(first.given, second?.given))
    throw new SetupError(`${first.name} and ${second!.name} do not differ in any setting that a search keeps.`);
  return variants;
}

/** How often each variant is measured. Variants alternate, so that machine load affects all of them. */
const rounds = 2;

/**
 * Measures each variant's sends per second, with nothing else running. Variants that could not be measured are omitted.
 */
export async function measureVariants(
  variants: readonly ConfigVariant[],
  options: ScheduleRunOptions,
): Promise<ReadonlyMap<ConfigVariant, number>> {
  const once = (): Schedule[] => variants.map(({ given }) => ({ ...given, workload: undefined, actions: [] }));
  const schedules = Array.from({ length: rounds }, once).flat();
  const runs = await runSchedules(schedules, { ...options, parallel: 1, must: ['the speed of sending is measured'] });
  deleteEvidenceExcept(runs);
  const speeds = variants.map((variant, i) => {
    const variantRuns = runs.filter(({ schedule }) => schedules.indexOf(schedule) % variants.length === i);
    const seen = variantRuns.flatMap(({ scenario }) =>
      scenario.observations.filter(({ what }) => what === speedObservationName),
    );
    return [variant, Math.max(0, ...seen.map(({ value }) => Number(value)))] as const;
  });
  return new Map(speeds.filter(([, speed]) => speed > 0));
}

const clusterOf = ({ group, settings, controllers, hasLearner }: Omit<Schedule, 'actions'>) => [
  group,
  settings,
  controllers,
  hasLearner,
];

export function compareVariants(
  variants: readonly ConfigVariant[],
  entries: readonly JournalEntry[],
  speeds: ReadonlyMap<ConfigVariant, number>,
): string {
  const lines = variants.map((variant) => {
    const variantEntries = entries.filter(({ schedule }) =>
      isDeepStrictEqual(clusterOf(schedule), clusterOf(variant.given)),
    );
    const speed = speeds.get(variant);
    const price = speed === undefined ? '' : ` Throughput: ${speed.toLocaleString('en')} sends per second.`;
    return `With ${variant.name}: ${failoverCostSummary(variantEntries.flatMap(({ masters }) => masters))}${price}`;
  });
  return lines.join('\n');
}
