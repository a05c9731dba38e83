import { Given, Then, When } from '@cucumber/cucumber';
import { LongTimeoutProducer } from '../tools/lab/actions/clients/patient-producer.ts';
import { after, startsProducer } from './support/after.ts';
import type { SwitchlabWorld } from './support/world.ts';

const start = 'a patient producer that waits 30 s for each response';

Given(start, startsProducer, async function (this: SwitchlabWorld) {
  await this.trial.with(LongTimeoutProducer).start();
});

Then('a waiting send of the patient producer is acknowledged', after(start), async function (this: SwitchlabWorld) {
  await this.trial.with(LongTimeoutProducer).awaitAcknowledgedAfter(this.previousStepMs);
});

When('the patient producer stops', after(start), async function (this: SwitchlabWorld) {
  await this.trial.with(LongTimeoutProducer).stop();
});
