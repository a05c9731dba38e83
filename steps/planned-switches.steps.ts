import { Then } from '@cucumber/cucumber';
import { assertStepsDown } from '../tools/lab/assertions/roles/step-down.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { after } from './support/after.ts';
import type { SwitchlabWorld } from './support/world.ts';

Then(
  '{who} refuses sends {int} ms after {who} accepts them',
  after('an operator elects …'),
  async function (this: SwitchlabWorld, replaced: string, graceMs: number, successor: string) {
    const [[one], [other]] = await Promise.all([serversOf(this.trial, replaced), serversOf(this.trial, successor)]);
    await assertStepsDown(this.trial, one!, other!, graceMs);
  },
);
