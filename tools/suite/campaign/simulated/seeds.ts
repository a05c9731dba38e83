import { createHash } from 'node:crypto';
import type { Shard } from '../../report/types.ts';
import { pairsIn } from './factors.ts';
import { generateSchedule, type SimulatedSpace } from './generate.ts';
import type { SimulatedSchedule } from './vocabulary.ts';

/** Each schedule is the best of this many seeds. */
const candidates = 3;

/**
 * The schedules of a search, which depend only on its seed and shard. It prefers those that combine layouts, settings,
 * workload parts and faults in pairs that no earlier schedule had.
 */
export function* schedulesOf(
  seed: number,
  shard: Shard | null,
  space: SimulatedSpace,
): Generator<SimulatedSchedule, never> {
  const covered = new Set<string>();
  // The best candidate depends on the layout, but single faults must give every layout the same seeds.
  const length = space.faults === 'single' ? 1 : candidates;
  for (let count = 0; ; count++) {
    const drawn = Array.from({ length }, (_, i) => {
      const derivedSeed = createHash('sha1')
        .update([seed, shard?.index ?? 1, count, i].join())
        .digest()
        .readUInt32BE();
      const schedule = generateSchedule(derivedSeed, space);
      return { schedule, pairs: pairsIn(schedule).filter((pair) => !covered.has(pair)) };
    });
    const best = drawn.reduce((a, b) => (b.pairs.length > a.pairs.length ? b : a));
    for (const pair of best.pairs) covered.add(pair);
    yield best.schedule;
  }
}
