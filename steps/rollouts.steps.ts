import { Given, Then, When } from '@cucumber/cucumber';
import { groupMovePlan, planOfChanges } from '../tools/lab/upgrade/rollout/change-plan.ts';
import { Walker } from '../tools/lab/upgrade/rollout/walker.ts';
import { walkNamed, walks } from '../tools/lab/upgrade/rollout/walks.ts';
import { demonstratesHarm } from '../tools/lab/upgrade/plan-file.ts';
import { after } from './support/after.ts';
import { preparedTargets } from './support/prepared-targets.ts';
import { allOf, declares, requireWordAmong, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const rollout = 'a cluster on the old release, with traffic, before the rollout "…"';
const walked = 'every state of the rollout is entered, and left by a rollback';
const inUpgrade = declares({ place: 'in an upgrade' });
const walkNames = walks.map(({ name }) => name);
const startsRollout = traits(
  (name: string) => ({ plan: groupMovePlan, ...requireWordAmong(name, walkNames) }),
  declares({ gives: [rollout] }),
);
const walkers = new WeakMap<SwitchlabWorld, Walker>();

for (const [release, from] of [
  ['old release', 'old'],
  ['guest', 'guest'],
] as const)
  Given(
    `a cluster on the ${release}, with traffic, before the rollout {string}`,
    startsRollout,
    async function (this: SwitchlabWorld, name: string) {
      const walk = walkNamed(name);
      const plan = planOfChanges(walk, [], walk.changes);
      this.set('broker', walk.brokerSettings);
      await this.startUpgrade(plan, walk.shape, demonstratesHarm(plan), (await preparedTargets())[from]!);
      walkers.set(this, new Walker(this.upgrade, walk, this.seed));
    },
  );

When(walked, allOf(inUpgrade, after(rollout)), async function (this: SwitchlabWorld) {
  await walkers.get(this)!.visitEveryState();
});

Then(
  'every state is as expected, and has a way back unless it loses data',
  allOf(inUpgrade, after(walked)),
  function (this: SwitchlabWorld) {
    walkers.get(this)!.assertAsExpected();
  },
);

Then(
  'no message is lost outside a state that is expected to lose data',
  allOf(inUpgrade, after(walked)),
  async function (this: SwitchlabWorld) {
    await walkers.get(this)!.assertMessagesKept();
  },
);
