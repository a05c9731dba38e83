import { Given, Then, When } from '@cucumber/cucumber';
import { assertReplyAfterReconnect } from '../tools/lab/assertions/messages/replies.ts';
import { MqadminChecker } from '../tools/lab/stock-clients/mqadmin.ts';
import { ProgramWorkload } from '../tools/lab/stock-clients/program/program-workload.ts';
import { parseUserProgram } from '../tools/lab/stock-clients/program/user-program.ts';
import { prepareStockClient } from '../tools/lab/stock-clients/stock-client.ts';
import { StockWorkload } from '../tools/lab/stock-clients/stock-workload.ts';
import { prerequisites } from '../tools/lab/settings/step-traits.ts';
import { after, allowedAnywhere, producesMessages, inControllerMode } from './support/after.ts';
import { allOf, declares } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const clientAtWork = 'a producer and a consumer of a stock client at work';
const afterClient = after(clientAtWork, prerequisites.lostMaster);
const isProgram = ({ stockClient }: SwitchlabWorld) => parseUserProgram(stockClient) !== null;

Given('the client {stockClient}', allowedAnywhere, async function (this: SwitchlabWorld, client: string) {
  this.host.requireReal('an external program');
  await prepareStockClient(client);
});

Given(
  'a producer and a consumer of {stockClient} at work',
  allOf(declares({ gives: [clientAtWork] }), producesMessages),
  async function (this: SwitchlabWorld, client: string) {
    await this.trial.with(StockWorkload).runHalf(client);
  },
);

When(
  'a producer and a consumer of {stockClient} finish their work',
  allOf(declares({ gives: [clientAtWork] }), producesMessages),
  async function (this: SwitchlabWorld, client: string) {
    await this.trial.with(StockWorkload).runAll(client);
  },
);

Given(
  'the client under test, if any, is at work',
  allOf(declares({ gives: [clientAtWork] }), producesMessages),
  async function (this: SwitchlabWorld) {
    if (this.stockClient === null) return;
    if (isProgram(this)) await this.trial.with(ProgramWorkload).begin(this.stockClient);
    else await this.trial.with(StockWorkload).runHalf(this.stockClient);
  },
);

Then('the client under test, if any, finds no route', async function (this: SwitchlabWorld) {
  if (this.stockClient === null) return;
  const work = isProgram(this) ? this.trial.with(ProgramWorkload) : this.trial.with(StockWorkload);
  await work.assertNoRoute(this.stockClient);
});

Then('that client {recovery}', afterClient, async function (this: SwitchlabWorld, recovery: 'goes on' | 'switches') {
  if (this.stockClient === null) return;
  const { lostMaster } = this.trial.faults;
  if (isProgram(this)) {
    if (recovery === 'switches') await this.trial.with(ProgramWorkload).awaitRecovery(lostMaster);
    return await this.trial.with(ProgramWorkload).check();
  }
  const work = this.trial.with(StockWorkload);
  await (recovery === 'goes on' ? work.awaitEnd() : work.assertRecovers(lostMaster));
  await work.assertNoLoss(lostMaster.atMs);
});

Then('the client finds the new master', afterClient, async function (this: SwitchlabWorld) {
  await this.trial.with(StockWorkload).assertRecovers(this.trial.faults.lostMaster);
});

Then(
  'every message acknowledged to the client is stored and was delivered',
  afterClient,
  async function (this: SwitchlabWorld) {
    await this.trial.with(StockWorkload).assertNoLoss(this.trial.faults.lostMaster.atMs);
  },
);

Then(
  'every send was acknowledged, and every message was delivered once',
  after(clientAtWork),
  async function (this: SwitchlabWorld) {
    await this.trial.with(StockWorkload).assertNoLoss(null);
  },
);

Then(
  'mqadmin of Apache RocketMQ shows the present roles, epochs and SyncStateSet',
  inControllerMode,
  async function (this: SwitchlabWorld) {
    await this.trial.with(MqadminChecker).assertOutputMatchesCluster();
  },
);

Then('a producer that has reconnected gets the replies to its requests', async function (this: SwitchlabWorld) {
  await assertReplyAfterReconnect(this.trial);
});
