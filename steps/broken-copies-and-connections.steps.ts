import { When } from '@cucumber/cucumber';
import { awaitPartialCopy, interruptLastCopy } from '../tools/lab/actions/faults/interrupted-copy.ts';
import { RefusedConnections } from '../tools/lab/actions/faults/refused-connections.ts';
import { prerequisites } from '../tools/lab/settings/step-traits.ts';
import { resolveServers } from '../tools/lab/trial/who.ts';
import {
  after,
  afterFault,
  afterTraffic,
  inControllerMode,
  appliesToBrokers,
  appliesToReplicas,
  appliesToSlaves,
} from './support/after.ts';
import { allOf, declares } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

When(
  'the last message in the log of {who} lacks its properties',
  allOf(appliesToReplicas, afterFault),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await resolveServers(this.trial, who)) interruptLastCopy(this.trial, server);
  },
);

When(
  '{who} has copied only a part of its properties',
  allOf(appliesToSlaves, after('the master is sent 1 direct message')),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await resolveServers(this.trial, who)) await awaitPartialCopy(this.trial, server);
  },
);

When('producers start again', afterTraffic, async function (this: SwitchlabWorld) {
  await this.trial.traffic.startProducing();
});

When(
  'the controllers refuse connections from {who}',
  declares(
    { gives: ['the controllers refuse connections from a slave', prerequisites.disturbance] },
    inControllerMode,
    appliesToBrokers,
  ),
  async function (this: SwitchlabWorld, who: string) {
    await this.trial.with(RefusedConnections).begin(await resolveServers(this.trial, who));
  },
);

When(
  'the controllers accept connections again',
  after('the controllers refuse connections from a slave'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(RefusedConnections).end();
  },
);
