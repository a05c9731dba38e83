import { Given, Then, When } from '@cucumber/cucumber';
import { prepareProxyClient, ProxyWorkload } from '../tools/lab/stock-clients/proxy/proxy-workload.ts';
import { after, allowedAnywhere, producesMessages } from './support/after.ts';
import { declares } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const atWork = 'a gRPC producer and consumer at work through the Proxy';
const afterStart = after(atWork);

Given('the Proxy and the gRPC client', allowedAnywhere, async function (this: SwitchlabWorld) {
  await prepareProxyClient();
});

Given(atWork, producesMessages, async function (this: SwitchlabWorld) {
  await this.trial.with(ProxyWorkload).runHalf();
});

When(
  'the Proxy is killed and restarts',
  declares({ kills: 'the Proxy' }, after(atWork)),
  async function (this: SwitchlabWorld) {
    await this.trial.with(ProxyWorkload).restartProxy();
  },
);

Then('the gRPC client sends and receives again', afterStart, async function (this: SwitchlabWorld) {
  await this.trial.with(ProxyWorkload).assertRecovers();
});

Then(
  'every message acknowledged to the gRPC client is stored and was delivered',
  afterStart,
  async function (this: SwitchlabWorld) {
    await this.trial.with(ProxyWorkload).assertNoLoss();
  },
);
