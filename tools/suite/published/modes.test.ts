import assert from 'node:assert/strict';
import { test } from 'node:test';
import { measuredChoices } from '../../model/known-issues/failovers.ts';
import { seriesDigest } from '../../model/known-issues/patches.ts';
import type { Outcome, RecordedSimulation } from '../../model/known-issues/simulations.ts';
import { simulatedLossText } from '../../operate/doctor/output/render-releases.ts';
import { modesTable } from './analysis-tables.ts';

const { release } = measuredChoices()[0]!;
const failure = (outcome: Outcome, hadPowerLoss: boolean, ...seeds: number[]) => ({
  outcomes: [outcome],
  hadPowerLoss,
  issues: [],
  seeds,
});
const stop = (medianMs: number | null) => ({
  count: 1,
  unended: Number(medianMs === null),
  medianMs,
  longestMs: medianMs,
});
const run = (fields: Partial<RecordedSimulation>): RecordedSimulation => ({
  release,
  mode: 'controller mode',
  started: '2026-01-01T00:00:00Z',
  seeds: [1],
  commits: ['abc'],
  hardware: 'a machine',
  clusters: 10,
  checks: 70,
  longestRun: 20,
  failures: [],
  stops: {},
  ...fields,
});

const runs = [
  run({ mode: 'fixed roles', failures: [failure('allowed', true, 1, 2)] }),
  run({ hasTypedTopics: true, failures: [failure('lost', false, 3)] }),
  run({
    failures: [failure('lost', true, 4, 5, 6)],
    stops: { 'master killed': stop(1000), 'slave killed': stop(null) },
  }),
  run({
    clusters: 30,
    failures: [failure('lost', false, 7), failure('unknown', false, 8)],
    stops: { 'master killed': stop(3000), 'slave killed': stop(0) },
  }),
  run({ patches: [], series: seriesDigest() }),
  run({ patches: [], series: 'earlier' }),
  run({ mode: undefined }),
];

test('the table of modes adds up the runs of a mode on one build, and omits searches and earlier series', () => {
  assert.deepEqual(modesTable(runs, 'en').split('\n').slice(2), [
    `| Fixed roles, ${release} | 10 | 2 | 0 | 0 | - | - | - |`,
    `| Controller, ${release} | 40 | 4 | 1 | 1 | 3 | - | ∞ |`,
    `| Controller, ${release}, if a topic has a \`message.type\` | 10 | 1 | 1 | 0 | - | - | - |`,
    `| Controller, ${release} with our patches | 10 | 0 | 0 | 0 | - | - | - |`,
  ]);
});

test('"releases" gives one share of losses for each mode, on the stock release that measured best', () => {
  assert.equal(
    simulatedLossText([...runs, run({ release: '5.0.0' })]),
    `Simulated ${release} clusters with loss: fixed roles 20%, controller mode 10%.`,
  );
});
