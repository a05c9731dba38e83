import { Then, When } from '@cucumber/cucumber';
import { healEverything } from '../tools/lab/actions/faults/heal-everything.ts';
import { awaitAcknowledgements, awaitEvent } from '../tools/lab/actions/awaited-events.ts';
import { measureSpeed } from '../tools/lab/actions/clients/sending-speed.ts';
import { lossAllowedBySettings } from '../tools/lab/assertions/messages/message-evidence.ts';
import { assertNothingLost } from '../tools/lab/assertions/messages/acknowledged-messages.ts';
import { afterMessages, stopsProducers, whileProducing } from './support/after.ts';
import { allOf } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';
import { lastingFaultsStep } from '../tools/lab/actions/faults/recovery-check.ts';
import { TimelineCheck } from '../tools/lab/assertions/group/timeline-check.ts';

When('the scenario waits until {event}', async function (this: SwitchlabWorld, event: string) {
  await awaitEvent(this.trial, event, this.previousStepMs);
});

When(
  'the scenario waits until {int} more messages are acknowledged',
  whileProducing,
  async function (this: SwitchlabWorld, count: number) {
    await awaitAcknowledgements(this.trial, count);
  },
);

When(lastingFaultsStep, async function (this: SwitchlabWorld) {
  await this.trial.with(TimelineCheck).outlastFaults();
});

Then('the cluster recovers once all faults are cleared', async function (this: SwitchlabWorld) {
  await healEverything(this.trial);
});

Then(
  'no message is lost that the settings protect',
  allOf(afterMessages, stopsProducers),
  async function (this: SwitchlabWorld) {
    await assertNothingLost(this.trial, lossAllowedBySettings, this.laterSentences.length === 0);
  },
);

Then('the speed of sending is measured', async function (this: SwitchlabWorld) {
  await measureSpeed(this.trial);
});
