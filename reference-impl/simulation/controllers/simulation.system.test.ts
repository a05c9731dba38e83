import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type CoverageCounterName, zeroCounts } from './counts.ts';
import { runSchedule } from './simulation.ts';
import { testVariants } from '../../base/full-run.fixture.ts';

const schedules = testVariants([10, 25]).at(-1)!;

/**
 * Minimum average count of each event per schedule. With fewer, the faults stalled the group or had no effect, and a
 * pass proves nothing.
 */
const expected: Partial<Record<CoverageCounterName, number>> = {
  powerCrashes: 2,
  tornTails: 0.1,
  brokerCrashes: 2,
  partitions: 2,
  oneWayCuts: 2,
  framesLost: 20,
  framesRepeated: 20,
  raftLeaders: 2,
  tailsReplaced: 0.5,
  eventsAgreed: 20,
  mastersElected: 2,
  syncStateSetChanges: 3,
  answersChecked: 40,
  readsThroughLog: 5,
};

test(`a controller group keeps its invariants through ${schedules} fault schedules`, async () => {
  const counts = zeroCounts();
  for (let seed = 1; seed <= schedules; seed++) {
    const outcome = await runSchedule(seed);
    assert.equal(outcome.violation, null, `seed ${seed}: npm run simulate -- --schedules 1 --seed ${seed}`);
    for (const name of Object.keys(counts) as CoverageCounterName[]) counts[name] += outcome.counts[name]!;
  }
  for (const [name, each] of Object.entries(expected)) {
    const count = counts[name as CoverageCounterName];
    assert.ok(count >= each * schedules, `only ${count} ${name} in ${schedules} schedules`);
  }
});
