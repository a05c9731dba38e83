import assert from 'node:assert/strict';
import { test } from 'node:test';
import { outageEventNames } from '../../model/comparison/configurations.ts';
import { partitions } from '../../model/comparison/records.fixture.ts';
import { outagesArguments, missingJobs } from './jobs.ts';

test('all configurations get a seed before any gets the next, with the same order of events', () => {
  const jobs = missingJobs('simulated', ['fixed', 'pair'], []);
  assert.deepEqual(
    jobs.slice(0, 3).map(({ name, seed }) => `${name} ${seed}`),
    ['fixed 1', 'pair 1', 'fixed 2'],
  );
  assert.deepEqual(jobs[0]!.events, jobs[1]!.events);
  assert.notDeepEqual(jobs[0]!.events, jobs[2]!.events);
  for (const event of outageEventNames) assert.equal(jobs.filter((job) => job.events.includes(event)).length, 60);
});

test('a recorded event is not repeated, even if it failed, unless its conditions are outdated', () => {
  const seedsAfter = (...args: Parameters<typeof partitions>) =>
    missingJobs('simulated', ['pair'], partitions(...args), ['master-cut-off']).map(({ seed }) => seed);
  assert.deepEqual(seedsAfter('pair', 28, { recovered: false }), [29, 30]);
  assert.equal(seedsAfter('pair', 28, { conditions: 'earlier' }).length, 30);
  assert.equal(missingJobs('namespaces', ['pair'], partitions('pair', 30), ['master-cut-off']).length, 5);
});

test('the number of topics follows the seed, where Outages.java expects it', () => {
  const args = outagesArguments({ name: 'pair-5.3.3', seed: 7, events: ['master-killed'] });
  assert.deepEqual(args.slice(0, 4), ['controller', '2', '7', 'topics:200']);
});
