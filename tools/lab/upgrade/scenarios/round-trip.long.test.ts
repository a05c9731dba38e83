import { suite, test } from 'node:test';
import { prepareTargets } from '../../cluster/prepare-targets.ts';
import { parseTargets } from '../../targets/targets.ts';
import { planNames, readPlan, type UpgradePlan } from '../plan-file.ts';
import { makeRoundTrip } from './round-trip.fixture.ts';
import { isInVersionRange } from '../script/release-ranges.ts';

const targets = parseTargets('reference', null);
await prepareTargets(targets.all);

/** Each of these waits takes a minute with fixed roles, and changes nothing. */
function withoutOffsetWaits(plan: UpgradePlan): UpgradePlan {
  const stages = plan.stages.map((stage) => ({
    ...stage,
    steps: stage.steps.filter((step) => step.do.of !== 'offsets copied'),
  }));
  return { ...plan, stages };
}

suite('upgrade, failover, rollback, expiry, upgrade, failover', { concurrency: 4 }, () => {
  for (const plan of planNames().map(readPlan)) {
    // The reference server cannot stand in for 5.1.x. The simulation of `follow` makes the trip with those plans too.
    const from = [targets.old, targets.new].find((target) => isInVersionRange(target, plan.from));
    if (from !== undefined) test(plan.name, () => makeRoundTrip(withoutOffsetWaits(plan), from, targets.new));
  }
});
