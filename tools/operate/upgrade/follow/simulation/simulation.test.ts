import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planNames } from '../../../../lab/upgrade/plan-file.ts';
import { assertNoFailure, simulate } from './cases.fixture.ts';
import { hazardsOf, referenceOf, settlingTicks, shorterLog } from './hazards.fixture.ts';
import { SimulatedRun } from './run.fixture.ts';
import { siteFor } from './sites.fixture.ts';

const size = { groups: 1, replicas: 2 };

test('every plan has a simulated site, and is followed to the end without a deviation', async () => {
  for (const plan of planNames()) {
    const site = await siteFor(plan, size);
    const reference = referenceOf(site);
    const run = new SimulatedRun(site, reference, true);
    run.obeyUntil();
    run.assertComplete();
    // Skip the plans that deliberately demonstrate a shorter log or a loss.
    const isSound = ![...reference.allowed].some((hazard) => hazard.endsWith(shorterLog)) && !reference.losesMessages;
    if (isSound) assert.deepEqual(run.tracker.progress.events, [], plan);
  }
});

test('a move to controller mode survives a mistake at any step', async () => {
  const isMistake = (name: string) => /skipped|early|undone|alone/.test(name) && !name.includes('without a terminal');
  assertNoFailure(simulate(await siteFor('master-slave-aligned', size), isMistake));
});

test('in the model, a master that is not frozen leaves its slave a shorter log, which never gets in sync', async () => {
  const site = await siteFor('master-slave-aligned', size);
  const run = new SimulatedRun(site, referenceOf(site), true);
  for (const step of site.script.filter(({ action }) => action.verb !== 'freeze')) {
    run.type(step);
    run.idle(settlingTicks);
  }
  assert.deepEqual(hazardsOf(run.cluster), [`a replica of broker-a ${shorterLog}`]);
  assert.throws(() => run.assertComplete(), /behind/);
});
