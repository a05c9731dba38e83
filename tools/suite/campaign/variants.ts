import { isDeepStrictEqual } from 'node:util';
import { speedObservation } from '../../lab/actions/sending-speed.ts';
import { SetupError } from '../../base/errors.ts';
import { answerOf } from './cost.ts';
import type { JournalEntry } from './journal.ts';
import { givenBy, type OfFiles } from './own-files.ts';
import { keepEvidence, type RunOptions, runSchedules } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';

/** A user's files that a campaign runs with. */
export interface Variant {
  /** As the user typed it. */
  readonly name: string;
  readonly given: OfFiles;
}

/** Of one or two folders of files. Throws `SetupError`, also when both say the same. */
export function variantsOf(typed: readonly string[]): Variant[] {
  const variants = typed.map((name) => ({ name, given: givenBy(name) }));
  const [one, other] = variants;
  if (one !== undefined && isDeepStrictEqual(one.given, other?.given))
    throw new SetupError(
      `${one.name} and ${other!.name} do not differ in any setting that affects data loss or downtime in a failover.`,
    );
  return variants;
}

/** How often each is measured: in turn, as whatever else the machine does then hits all. */
const rounds = 2;

/** Sends a second that each takes, with nothing beside. A variant that could not be measured is left out. */
export async function measureVariants(
  variants: readonly Variant[],
  options: RunOptions,
): Promise<ReadonlyMap<Variant, number>> {
  const once = (): Schedule[] => variants.map(({ given }) => ({ ...given, actions: [] }));
  const schedules = Array.from({ length: rounds }, once).flat();
  const runs = await runSchedules(schedules, { ...options, parallel: 1, must: ['the speed of sending is measured'] });
  keepEvidence(runs);
  const speeds = variants.map((variant, i) => {
    const own = runs.filter(({ schedule }) => schedules.indexOf(schedule) % variants.length === i);
    const seen = own.flatMap(({ scenario }) => scenario.observations.filter(({ what }) => what === speedObservation));
    return [variant, Math.max(0, ...seen.map(({ value }) => Number(value)))] as const;
  });
  return new Map(speeds.filter(([, speed]) => speed > 0));
}

/** What masters cost on each variant. */
export function compareVariants(
  variants: readonly Variant[],
  entries: readonly JournalEntry[],
  speeds: ReadonlyMap<Variant, number>,
): string {
  const lines = variants.map((variant) => {
    const own = entries.filter(({ schedule: { group, settings, controllers } }) =>
      isDeepStrictEqual({ group, settings, controllers }, variant.given),
    );
    const speed = speeds.get(variant);
    const price = speed === undefined ? '' : ` Throughput: ${speed.toLocaleString('en')} sends per second.`;
    return `With ${variant.name}: ${answerOf(own.flatMap(({ masters }) => masters))}${price}`;
  });
  return lines.join('\n');
}
