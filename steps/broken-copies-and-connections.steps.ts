import { When } from '@cucumber/cucumber';
import { awaitPartialCopy, interruptLastCopy } from '../tools/lab/actions/faults/interrupted-copy.ts';
import { RefusedConnections } from '../tools/lab/actions/faults/refused-connections.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { after } from './support/after.ts';
import type { SwitchlabWorld } from './support/world.ts';

When(
  'the last message in the log of {who} lacks its properties',
  after('a slave is killed'),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await serversOf(this.trial, who)) interruptLastCopy(this.trial, server);
  },
);

When(
  '{who} has copied only a part of its properties',
  after('the master is sent 1 direct tagged message'),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await serversOf(this.trial, who)) await awaitPartialCopy(this.trial, server);
  },
);

When('producers start again', after('producers stop'), async function (this: SwitchlabWorld) {
  await this.trial.traffic.startProducing();
});

When('the controllers refuse connections from {who}', async function (this: SwitchlabWorld, who: string) {
  await this.trial.with(RefusedConnections).begin(await serversOf(this.trial, who));
});

When(
  'the controllers accept connections again',
  after('the controllers refuse connections from …'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(RefusedConnections).end();
  },
);
