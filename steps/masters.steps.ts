import { Then, When } from '@cucumber/cucumber';
import { electAsOperator } from '../tools/lab/actions/leaders.ts';
import { MasterChanges } from '../tools/lab/actions/master-changes.ts';
import { assertOldMasterStaysUnlisted } from '../tools/lab/actions/operator.ts';
import { FakeBrokerGroup } from '../tools/lab/actions/protocol/fake-broker-group.ts';
import { WaitingSends } from '../tools/lab/actions/clients/waiting-sends.ts';
import { ControllerRecord } from '../tools/lab/assertions/controllers/controller-record.ts';
import { assertElectionRefused } from '../tools/lab/assertions/roles/elect-master.ts';
import { awaitGroupOnline, assertStaysOffline } from '../tools/lab/assertions/roles/group.ts';
import {
  awaitFailover,
  assertOneMasterPerEpoch,
  assertReplacedInTime,
  assertNoFailover,
} from '../tools/lab/assertions/roles/masters.ts';
import { awaitFailoverIfPossible } from '../tools/lab/assertions/roles/successor.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { after, afterLostMaster, afterTraffic } from './support/after.ts';
import { faultOn, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

Then('the group is online', async function (this: SwitchlabWorld) {
  await awaitGroupOnline(this.trial);
});

Then('the group stays offline', async function (this: SwitchlabWorld) {
  await assertStaysOffline(this.trial);
});

Then('another replica becomes master and accepts writes', afterLostMaster, async function (this: SwitchlabWorld) {
  await awaitFailover(this.trial);
});

Then(
  'another replica becomes master if it is in the SyncStateSet',
  afterLostMaster,
  async function (this: SwitchlabWorld) {
    await awaitFailoverIfPossible(this.trial.requireControllerMode());
  },
);

Then('no other replica becomes master', afterLostMaster, async function (this: SwitchlabWorld) {
  await assertNoFailover(this.trial);
});

Then(
  'another replica is elected after controllerHeartBeatTimeoutMills, within one scan',
  after('the master is paused'),
  async function (this: SwitchlabWorld) {
    await assertReplacedInTime(this.trial.requireControllerMode());
  },
);

Then('the same replica is master with a newer epoch', after('a fault'), async function (this: SwitchlabWorld) {
  await this.trial.requireControllerMode().with(ControllerRecord).awaitSameMasterReelected();
});

Then('at most one broker was master in each epoch', function (this: SwitchlabWorld) {
  assertOneMasterPerEpoch(this.trial);
});

Then(
  'the NameServers keep the new master when the old one registers again',
  afterLostMaster,
  async function (this: SwitchlabWorld) {
    await assertOldMasterStaysUnlisted(this.trial, this.trial.faults.lostMaster.server);
  },
);

When(
  'an operator elects {who}',
  traits(() => faultOn('master', 'replaced by an operator')),
  async function (this: SwitchlabWorld, who: string) {
    const [server] = await serversOf(this.trial, who);
    await electAsOperator(this.trial, server!);
  },
);

Then('an operator cannot elect {who}', async function (this: SwitchlabWorld, who: string) {
  const [server] = await serversOf(this.trial, who);
  await assertElectionRefused(this.trial.requireControllerMode(), server!);
});

When(
  'the master changes {int} times under traffic',
  traits(() => faultOn('master', 'replaced repeatedly'), afterTraffic),
  async function (this: SwitchlabWorld, times: number) {
    await this.trial.requireControllerMode().with(MasterChanges).electUnderTraffic(times);
  },
);

When(
  'the master changes {int} times without a message',
  traits(() => faultOn('master', 'replaced repeatedly while idle')),
  async function (this: SwitchlabWorld, times: number) {
    await this.trial.requireControllerMode().with(MasterChanges).electIdle(times);
  },
);

Then(
  'each new master has a larger epoch, which starts at its log end',
  after('the master changes … times'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(MasterChanges).assertEpochsGrew();
  },
);

When('sends wait for a slave that receives nothing', afterTraffic, async function (this: SwitchlabWorld) {
  await this.trial.with(WaitingSends).begin();
});

When(
  'an operator elects the slave, and then the old master again',
  traits(() => faultOn('master', 'replaced and elected again'), after('sends wait for a slave that receives nothing')),
  async function (this: SwitchlabWorld) {
    await this.trial.with(WaitingSends).failOverAndBack();
  },
);

When('a second group whose slaves report logs of 1 GiB and 4 GiB', async function (this: SwitchlabWorld) {
  await this.trial.with(FakeBrokerGroup).begin();
});

When('the master of the second group is killed', async function (this: SwitchlabWorld) {
  await this.trial.with(FakeBrokerGroup).loseMaster();
});

Then('the slave with 4 GiB is elected', async function (this: SwitchlabWorld) {
  await this.trial.with(FakeBrokerGroup).assertLongestLogElected();
});
