import { Then } from '@cucumber/cucumber';
import { assertStepsDown } from '../tools/lab/assertions/roles/step-down.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { after } from './support/after.ts';
import type { SwitchlabWorld } from './support/world.ts';

Then(
  '{who} refuses sends {int} ms later',
  after('an operator elects …'),
  async function (this: SwitchlabWorld, who: string, graceMs: number) {
    const [replaced] = await serversOf(this.trial, who);
    await assertStepsDown(this.trial, replaced!, graceMs);
  },
);
