import assert from 'node:assert/strict';
import { test } from 'node:test';
import { referenceOf } from './simulation/hazards.fixture.ts';
import { SimulatedRun } from './simulation/run.fixture.ts';
import { siteFor } from './simulation/sites.fixture.ts';

for (const plan of ['dledger-emptied', 'dledger-beside'])
  for (const [when, condition] of [
    ['from the start', 'not written'],
    ['only after the wait for them', 'nothing pending'],
  ])
    test(`${plan}: follow stops no broker while delayed messages are pending ${when}`, async () => {
      const site = await siteFor(plan, { groups: 1, replicas: 3 });
      const { steps } = site.runbook;
      const run = new SimulatedRun(site, referenceOf(site), true);
      run.obeyUntil(() => run.tracker.done >= steps.find((step) => step.condition === condition)!.number);
      run.cluster.pendingDelayed = 2;
      const untilTick = run.cluster.tick + 30;
      run.obeyUntil(() => run.cluster.tick > untilTick);
      assert.ok(run.tracker.done < steps.find(({ verb }) => verb === 'stop')!.number);
      assert.match(run.transcript.join('\n'), /holds 2 delayed messages or retries[^]*Do not stop the group/);
      run.cluster.pendingDelayed = 0;
      run.obeyUntil();
      run.assertComplete();
    });
