import { Given, Then, When } from '@cucumber/cucumber';
import { prepareProxyClient, ProxyWorkload } from '../tools/lab/stock-clients/proxy/proxy-workload.ts';
import { after, beforeCluster } from './support/after.ts';
import type { SwitchlabWorld } from './support/world.ts';

const atWork = 'a gRPC producer and consumer at work through the Proxy';
const afterFault = after(`${atWork}, and the loss of the master or the Proxy`);

Given('the Proxy and the gRPC client', beforeCluster, async function (this: SwitchlabWorld) {
  await prepareProxyClient();
});

Given(atWork, async function (this: SwitchlabWorld) {
  await this.trial.with(ProxyWorkload).runHalf();
});

When('the Proxy is killed and restarts', after(atWork), async function (this: SwitchlabWorld) {
  await this.trial.with(ProxyWorkload).restartProxy();
});

Then('the gRPC client sends and receives again', afterFault, async function (this: SwitchlabWorld) {
  await this.trial.with(ProxyWorkload).assertRecovers();
});

Then(
  'every message acknowledged to the gRPC client is stored and was delivered',
  afterFault,
  async function (this: SwitchlabWorld) {
    await this.trial.with(ProxyWorkload).assertNoLoss();
  },
);
