import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { builtInScenarios, type DefinedScenario, scenariosOfFile } from '../../report/scenarios/scenario-ids.ts';
import { stepsWithTraits } from '../runner/step-library.ts';
import { loadStepsWithoutRun } from '../steps/step-list.ts';
import { describeScenarios } from './describe.ts';
import { misplacedStepErrors } from './scenario-mistakes.ts';

const library = await loadStepsWithoutRun();
const folder = await temporaryFolder();
after(() => folder[Symbol.asyncDispose]());

function misfitsIn(scenarios: readonly DefinedScenario[]): string[] {
  const traits = scenarios.map((scenario) => stepsWithTraits(scenario, library));
  return misplacedStepErrors(describeScenarios(scenarios, traits, readProfile('compressed')));
}

/** The first step is on line 3. */
function misfitsOfSteps(steps: readonly string[], tag = ''): string[] {
  const file = path.join(folder.path, 'my.feature');
  writeFileSync(file, [`${tag}Feature: Mine`, 'Scenario: mine', ...steps.map((step) => `* ${step}`)].join('\n'));
  return misfitsIn(scenariosOfFile(file));
}

const elected = 'a group under one controller, with traffic';
const fixed = 'a SYNC_MASTER with a slave, new brokers, with traffic';
const dledger = 'three new brokers in a DLedger group, with traffic';
const failover = 'another replica becomes master and accepts writes';

test('every step of the built-in features fits', () => {
  assert.deepEqual(misfitsIn(builtInScenarios()), []);
});

const refusals: readonly (readonly [steps: readonly string[], message: RegExp])[] = [
  [[fixed, 'a slave is paused', 'no send is acknowledged'], /waits for no slave.*inSyncReplicas=2/],
  [[fixed, 'the master is killed', failover], /but the scenario has one with fixed roles. Write "no other replica/],
  [[dledger, 'a slave is in the SyncStateSet'], /needs a group in controller mode, .* Write "the slave has caught up"/],
  [[dledger, 'the master writes 16 KiB'], /needs a group in controller mode/],
  [[dledger, 'the slave returns the same messages'], /needs an earlier one: brokers with slaveReadEnable=true/],
  [[elected, 'the master returns the same messages'], /does not apply to "the master".* Write, for example, "a slave"/],
  [[elected, 'the controller is in the SyncStateSet'], /which names a controller/],
  [[elected, 'the NameServer has stalled replication connections'], /which names a NameServer/],
  [[elected, 'the controllers have the same log'], /too few controllers for this step: 1 instead of 2/],
  [[elected, '2 slaves are killed'], /no server for "2 slaves".* "3 replicas under an embedded controller"/],
  [[fixed, 'the leading controller is killed'], /too few controllers for this step: 0 instead of 1/],
  [[elected, 'the learner is paused'], /no server for "the learner".* asyncLearner=true/],
  [[elected, 'a slave is killed', 'the old master comes back'], /needs an earlier one: the master is killed/],
  [[elected, 'an operator elects a slave', failover], /needs an earlier one: the master is killed/],
  [[elected, 'the master is disconnected', 'the network is restored'], /Or write "they come back"/],
  [[elected, 'every replica has these topics'], /needs an earlier one: topics are created and get a message each/],
  [
    [elected, 'the slave has caught up', 'sends are acknowledged'],
    /"the slave has caught up" has ended .* "And producers start again"/,
  ],
  [['a group under one controller', 'no acknowledged message is lost'], /a step that sends messages/],
  [
    [elected, 'a consumer that fails at times', 'every transaction ends once, as its producer decided'],
    /transactions, some of them open/,
  ],
  [['three old brokers in a DLedger group', 'the master is sent 1 direct timer message'], /release 5/],
  [[elected, 'the second replica starts later'], /would have no effect/],
  [[elected, 'sends end with TIMEOUT'], /"TIMEOUT" is not one of SEND_OK/],
  [['a SYNC_MASTER with a slave, 5.x brokers, with traffic'], /"5.x" is not one of old, new/],
  [[elected, fixed], /A scenario has one cluster/],
  [[elected, 'the plan is run'], /needs a cluster to upgrade/],
  [['the master is killed'], /No earlier step starts a cluster/],
];

for (const [steps, message] of refusals)
  test(`"${steps.at(-1)}" is refused with its line after: ${steps.slice(0, -1).join('; ')}`, () => {
    const [misfit = '', ...others] = misfitsOfSteps(steps);
    assert.deepEqual(others, []);
    assert.ok(misfit.includes(`my.feature:${steps.length + 2}: in the step "${steps.at(-1)}": `), misfit);
    assert.match(misfit, message);
  });

test('a step is accepted if an earlier one may have met its prerequisite', () => {
  for (const steps of [
    [elected, 'the first replica is killed', failover],
    [fixed, 'the master is killed', 'the master comes back', 'sends are acknowledged'],
    ['brokers with slaveReadEnable=true', dledger, 'a slave restarts', 'the slave returns the same messages'],
    [elected, 'producers stop', 'producers start again', 'sends are acknowledged'],
    [
      '10 seconds pass',
      'a group under one controller',
      'the master is sent 1 direct message',
      'no acknowledged message is lost',
    ],
  ])
    assert.deepEqual(misfitsOfSteps(steps), []);
});

test('a generated scenario is not refused, because it skips the steps that do not fit', () => {
  assert.deepEqual(misfitsOfSteps([elected, '2 slaves are killed'], '@as-far-as-possible\n'), []);
});

test('a setting that would reach no server is refused on its own line', () => {
  const refusalOf = (setting: string, group: string) => misfitsOfSteps([`brokers with ${setting}`, group]).join();
  assert.match(refusalOf('enableControllerMode=false', elected), /feature:3: .*the lab gives broker-a elected roles/);
  assert.match(refusalOf('listenPort=10911', elected), /feature:3: .*listenPort=10911: the lab assigns this key/);
  assert.match(refusalOf('brokerRole=SLAVE', fixed), /feature:3: .*the lab gives broker-a fixed roles/);
  assert.equal(refusalOf('enableControllerMode=true', elected), '');
});
