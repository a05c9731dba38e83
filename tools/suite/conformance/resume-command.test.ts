import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reportSchema, type RunReport } from '../report/types.ts';
import { overallVerdict, runSummary } from '../report/verdict.ts';
import { resumeCommand } from './resume-command.ts';
import { scenarioAt } from './scenario.fixture.ts';
import { withEnv } from '../../base/with-env.fixture.ts';

const report: RunReport = {
  schema: reportSchema,
  run: 'r',
  target: 'reference',
  guest: null,
  profile: 'compressed',
  seed: 7,
  selection: { features: ['features'], tags: '@a or @b' },
  shard: null,
  startedMs: 0,
  durationMs: 0,
  versions: {},
  scenarios: [scenarioAt('features/a/one.feature', 3)],
};
const left = [
  scenarioAt('features/a/one.feature', 9),
  scenarioAt('features/a/one.feature', 20),
  scenarioAt('features/a/two.feature', 5),
  scenarioAt('features/b/three.feature', 5),
  scenarioAt('features/b/four.feature', 5),
];

test('the resume command names whole folders and files where it can, and otherwise lines', () => {
  const command = resumeCommand(report, left);
  assert.match(
    command,
    / --seed 7 --tags '@a or @b' features\/a\/one\.feature:9:20 features\/a\/two\.feature features\/b$/,
  );
});

test('the resume command selects no more than the original file or shard', () => {
  const ofFile = { ...report, selection: { features: ['features/b/three.feature'], tags: null } };
  assert.match(resumeCommand(ofFile, left.slice(3, 4)), / features\/b\/three\.feature$/);
  const ofShard = resumeCommand({ ...report, shard: { index: 1, of: 2 } }, left.slice(2, 4));
  assert.match(ofShard, / features\/a\/two\.feature:5 features\/b\/three\.feature:5$/);
  assert.doesNotMatch(ofShard, /--shard/);
});

test('an interrupted run is reported as incomplete and inconclusive', () => {
  const interrupted = { ...report, left: 3 };
  assert.equal(runSummary(interrupted), 'Interrupted after 1 of 4 scenarios. The scenario passed.');
  assert.equal(overallVerdict(interrupted), 'inconclusive');
});

test('the resume command keeps the same --output', async () => {
  await withEnv({ SWITCHLAB_OUTPUT: 'my results' }, async () => {
    assert.match(resumeCommand(report, left), / --output 'my results'$/);
  });
});
