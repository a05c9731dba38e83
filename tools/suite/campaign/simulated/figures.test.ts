import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulationSchema } from '../../../model/known-issues/simulations.ts';
import type { JournalEntry, SimulatedOrigin } from '../journal.ts';
import { publishableSimulation } from '../publishable.ts';
import { simulatedFigures } from './figures.ts';

const passed: JournalEntry = {
  schedule: { seed: 7, group: 'a group under one controller', settings: {}, actions: [] },
  verdict: 'pass',
  cause: null,
  masters: [],
  injected: [['killed'], ['paused', 'killed']],
  startedMs: 0,
};

test('no outcome of a cluster hides another, and any failure or doubt ends a run of checks', () => {
  const { checks, longestRun, failures } = simulatedFigures([
    passed,
    { ...passed, verdict: 'deviates', loss: 'yes', diverged: true, allowed: 3 },
    passed,
    { ...passed, allowed: 3 },
    { ...passed, verdict: 'inconclusive' },
    passed,
    { ...passed, verdict: 'fail', failed: ['recovery'] },
  ]);
  assert.deepEqual([checks, longestRun], [14, 4]);
  assert.deepEqual(
    failures.map(({ outcomes }) => outcomes.join()),
    ['lost,diverged,allowed', 'allowed', 'unknown', 'unrecovered'],
  );
});

test('a stop without an end is longer than all others', () => {
  const stops = [null, 900, 10_000].map((ms) => [`operations: ${ms}`, ms] as const);
  assert.deepEqual(simulatedFigures([{ ...passed, simulated: { build: '', stops } }]).stops, {
    operations: { count: 3, unended: 1, medianMs: 10_000, longestMs: null },
  });
});

test('only a simulation that readers can repeat is published', () => {
  const usual = {
    target: 'apache:5.3.3',
    seed: 1,
    faults: 'single',
    conf: 'matrix/modes/dledger',
    commit: '1234abcd',
    hardware: '2 cores',
  } as const;
  const publish = (changes: Partial<SimulatedOrigin>) =>
    publishableSimulation({
      folder: 'run',
      entries: [{ ...passed, simulated: { build: '', origin: { ...usual, ...changes } } }],
    });
  assert.partialDeepStrictEqual(simulationSchema.parse(publish({})[0]), {
    release: '5.3.3',
    mode: 'DLedger',
    checks: 2,
    hasTypedTopics: true,
  });
  for (const changes of [
    { conf: 'own' },
    { faults: 'ordinary' },
    { profile: 'tuned' },
    { series: 'other' },
    { commit: '1234abcd-dirty' },
    { target: 'dist:own' },
  ] as const)
    assert.throws(() => publish(changes), /cannot be published/);
});
