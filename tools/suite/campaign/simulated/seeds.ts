import { createHash } from 'node:crypto';
import type { Shard } from '../../report/types.ts';
import { scheduleTraitPairs } from './factors.ts';
import { generateSchedule, type SimulatedSearchSpace } from './generate.ts';
import type { SimulatedSchedule } from './vocabulary.ts';

/** Each schedule is the best of this many seeds. */
const candidates = 3;

/**
 * Generates the schedules of a search, which depend only on the search's seed and shard. It prefers schedules with
 * pairs of layouts, settings, workload parts and faults that no earlier schedule had.
 */
export function* generateSearchSchedules(
  seed: number,
  shard: Shard | null,
  space: SimulatedSearchSpace,
): Generator<SimulatedSchedule, never> {
  const covered = new Set<string>();
  // With single faults, draw only one candidate. Every layout must then get the same seeds, and the choice of the best
  // candidate depends on the layout.
  const length = space.faults === 'single' ? 1 : candidates;
  for (let count = 0; ; count++) {
    const drawn = Array.from({ length }, (_, i) => {
      const derivedSeed = createHash('sha1')
        .update([seed, shard?.index ?? 1, count, i].join())
        .digest()
        .readUInt32BE();
      const schedule = generateSchedule(derivedSeed, space);
      return { schedule, pairs: scheduleTraitPairs(schedule).filter((pair) => !covered.has(pair)) };
    });
    const best = drawn.reduce((a, b) => (b.pairs.length > a.pairs.length ? b : a));
    for (const pair of best.pairs) covered.add(pair);
    yield best.schedule;
  }
}
