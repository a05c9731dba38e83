import { Given, Then } from '@cucumber/cucumber';
import { SharedTopic } from '../tools/lab/assertions/messages/shared-topic.ts';
import { after, producesMessages, inControllerMode } from './support/after.ts';
import { allOf, declares } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const sharedTraffic = 'traffic on a topic that every group serves';

Given(
  sharedTraffic,
  allOf(declares({ least: { group: 2 } }, inControllerMode), producesMessages),
  async function (this: SwitchlabWorld) {
    await this.trial.with(SharedTopic).start();
  },
);

Then(
  'the other groups keep their masters, routes and traffic',
  after(sharedTraffic),
  async function (this: SwitchlabWorld) {
    await this.trial.with(SharedTopic).assertOthersUnaffected();
  },
);
