import { Then } from '@cucumber/cucumber';
import { assertStepsDown } from '../tools/lab/assertions/roles/step-down.ts';
import { resolveOneServer } from '../tools/lab/trial/who.ts';
import { after, inControllerMode, appliesToOneReplica } from './support/after.ts';
import { allOf } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

Then(
  '{who} refuses sends {int} ms later',
  allOf(inControllerMode, appliesToOneReplica, after('an operator elects a slave')),
  async function (this: SwitchlabWorld, who: string, graceMs: number) {
    const replaced = await resolveOneServer(this.trial, who);
    await assertStepsDown(this.trial, replaced, graceMs);
  },
);
