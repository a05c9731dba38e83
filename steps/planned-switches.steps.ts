import { Then } from '@cucumber/cucumber';
import { assertStepsDown } from '../tools/lab/assertions/roles/step-down.ts';
import { serverOf } from '../tools/lab/trial/who.ts';
import { after, inControllerMode, ofOneReplica } from './support/after.ts';
import { allOf } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

Then(
  '{who} refuses sends {int} ms later',
  allOf(inControllerMode, ofOneReplica, after('an operator elects a slave')),
  async function (this: SwitchlabWorld, who: string, graceMs: number) {
    const replaced = await serverOf(this.trial, who);
    await assertStepsDown(this.trial, replaced, graceMs);
  },
);
