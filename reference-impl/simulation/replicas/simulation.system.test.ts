import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runSchedule } from './simulation.ts';
import { testVariants } from '../../base/full-run.fixture.ts';

const firstSeed = 57;
const schedules = testVariants([5, 25]).at(-1)!;

test(`${schedules} schedules of failovers, crashes and partitions lose no message, and all replicas converge`, async () => {
  const counts = {
    switches: 0,
    crashes: 0,
    tornWrites: 0,
    truncations: 0,
    cuts: 0,
    acknowledged: 0,
    timers: 0,
    popped: 0,
    resumedWithOneDown: 0,
    losslessSchedulesWithAsyncPowerLoss: 0,
  };
  const names = Object.keys(counts) as (keyof typeof counts)[];
  // Any change to the server changes what a seed does, so run up to 20 more schedules until every kind of fault has
  // occurred.
  const isEnough = (done: number) =>
    done >= schedules + 20 || (done >= schedules && names.every((name) => counts[name] > 0));
  for (let seed = firstSeed; !isEnough(seed - firstSeed); seed++) {
    const { violation, counts: seen } = await runSchedule(seed);
    assert.equal(violation, null, `npm run simulate:replication -- --schedules 1 --seed ${seed}`);
    for (const name of names) counts[name] += seen[name]!;
  }
  // Guard against a vacuous pass, in which the faults stalled the group or had no effect.
  assert.ok(counts.switches > schedules, JSON.stringify(counts));
  assert.ok(counts.acknowledged > schedules * 20, JSON.stringify(counts));
  for (const name of names) assert.ok(counts[name] > 0, `no ${name}`);
});

test('an epoch keeps its start when a master is elected again with unflushed messages, and then loses power', async () => {
  assert.equal((await runSchedule(1_003_088)).violation, null);
});

test('a schedule does not depend on the time of day', async (t) => {
  const now = t.mock.method(Date, 'now', () => 0);
  const withStoppedClock = await runSchedule(firstSeed);
  now.mock.mockImplementation(() => now.mock.callCount());
  assert.deepEqual(await runSchedule(firstSeed), withStoppedClock);
});
