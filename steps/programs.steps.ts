import { Given, Then } from '@cucumber/cucumber';
import { ProgramWorkload } from '../tools/lab/stock-clients/program/program-workload.ts';
import { after, producesMessages } from './support/after.ts';
import type { SwitchlabWorld } from './support/world.ts';

const atWork = 'the program of --program is at work';

Given(atWork, producesMessages, async function (this: SwitchlabWorld) {
  await this.trial.with(ProgramWorkload).begin(this.stockClient);
});

Given('the program may process {int} messages twice', function (this: SwitchlabWorld, count: number) {
  this.trial.with(ProgramWorkload).limits.duplicates = count;
});

Given('the program may stop for {int} s', function (this: SwitchlabWorld, seconds: number) {
  this.trial.with(ProgramWorkload).limits.outageMs = seconds * 1000;
});

Given('the program may stop consuming a queue for {int} s', function (this: SwitchlabWorld, seconds: number) {
  this.trial.with(ProgramWorkload).limits.queueOutageMs = seconds * 1000;
});

Then('the outage of the program is measured', after(atWork), async function (this: SwitchlabWorld) {
  await this.trial.with(ProgramWorkload).measure();
});

Then('the program has lost no message, and is within its limits', after(atWork), async function (this: SwitchlabWorld) {
  await this.trial.with(ProgramWorkload).check();
});
