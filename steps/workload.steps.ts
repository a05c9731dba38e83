import { Given, Then } from '@cucumber/cucumber';
import { WorkloadCheck } from '../tools/lab/assertions/messages/workload-check.ts';
import { parseLeftOut } from '../tools/lab/workload/kinds.ts';
import { after } from './support/after.ts';
import type { SwitchlabWorld } from './support/world.ts';

const afterWorkload = after('the production workload runs');

Given('the production workload runs{without}', async function (this: SwitchlabWorld, without: string | null) {
  await this.trial.with(WorkloadCheck).start(without === null ? [] : parseLeftOut(without));
});

Then('the workload loses no message that the settings protect', afterWorkload, async function (this: SwitchlabWorld) {
  await this.trial.with(WorkloadCheck).assertAllKept();
});
