import { Then, When } from '@cucumber/cucumber';
import { electAsOperator } from '../tools/lab/actions/leaders.ts';
import { MasterChanges } from '../tools/lab/actions/master-changes.ts';
import { assertOldMasterStaysUnlisted } from '../tools/lab/actions/operator.ts';
import { FakeBrokerGroup } from '../tools/lab/actions/protocol/fake-broker-group.ts';
import { WaitingSends } from '../tools/lab/actions/clients/waiting-sends.ts';
import { ControllerRecordCheck } from '../tools/lab/assertions/controllers/controller-record.ts';
import { assertElectionRefused } from '../tools/lab/assertions/roles/elect-master.ts';
import { assertStaysOffline } from '../tools/lab/assertions/roles/group.ts';
import {
  awaitFailover,
  assertOneMasterPerEpoch,
  assertReplacedInTime,
  assertNoFailover,
} from '../tools/lab/assertions/roles/masters.ts';
import { awaitFailoverIfPossible } from '../tools/lab/assertions/roles/successor.ts';
import { prerequisites } from '../tools/lab/settings/step-traits.ts';
import { resolveOneServer } from '../tools/lab/trial/who.ts';
import {
  after,
  afterDisturbance,
  afterLostMaster,
  afterTraffic,
  inControllerMode,
  appliesToOneReplica,
  whileProducing,
  needsControllers,
  needsFailoverMode,
} from './support/after.ts';
import { requireGroupOnline } from './support/groups.ts';
import { allOf, declares, traitsOfPlannedElection, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';
import { ControllerRequests } from '../tools/lab/actions/protocol/controller-requests.ts';

const awaitsFailover = declares(
  { awaits: 'failover', asks: ['namesrv'], instead: 'no other replica becomes master', least: { broker: 2 } },
  afterLostMaster,
);
const masterChanges = 'the master changes 2 times under traffic';
const secondGroup = 'a second group whose slaves report logs of 1 GiB and 4 GiB';

Then('the group is online', declares({ asks: ['namesrv', 'controller'] }), async function (this: SwitchlabWorld) {
  await requireGroupOnline(this.trial);
});

Then('the group stays offline', async function (this: SwitchlabWorld) {
  await assertStaysOffline(this.trial);
});

Then(
  'another replica becomes master and accepts writes',
  allOf(needsFailoverMode, awaitsFailover, whileProducing),
  async function (this: SwitchlabWorld) {
    await awaitFailover(this.trial);
  },
);

Then(
  'another replica becomes master if it is in the SyncStateSet',
  declares(
    { instead: 'another replica becomes master and accepts writes' },
    inControllerMode,
    awaitsFailover,
    afterTraffic,
  ),
  async function (this: SwitchlabWorld) {
    await awaitFailoverIfPossible(this.trial);
  },
);

Then(
  'no other replica becomes master',
  declares({ asks: ['namesrv'] }, afterLostMaster, afterTraffic),
  async function (this: SwitchlabWorld) {
    await assertNoFailover(this.trial);
  },
);

Then(
  'another replica is elected after controllerHeartBeatTimeoutMills, within one scan',
  declares({ awaits: 'failover' }, inControllerMode, afterLostMaster),
  async function (this: SwitchlabWorld) {
    await assertReplacedInTime(this.trial);
  },
);

Then(
  'the same replica is master with a newer epoch',
  allOf(inControllerMode, afterDisturbance),
  async function (this: SwitchlabWorld) {
    await this.trial.with(ControllerRecordCheck).awaitSameMasterReelected();
  },
);

Then('at most one broker was master in each epoch', inControllerMode, function (this: SwitchlabWorld) {
  assertOneMasterPerEpoch(this.trial);
});

Then(
  'the NameServers keep the new master when the old one registers again',
  allOf(afterLostMaster, needsFailoverMode),
  async function (this: SwitchlabWorld) {
    await assertOldMasterStaysUnlisted(this.trial, this.trial.faults.lostMaster.server);
  },
);

When(
  'an operator elects {who}',
  traits(
    () => traitsOfPlannedElection('replaced by an operator'),
    declares({ gives: ['an operator elects a slave'] }),
    needsFailoverMode,
    appliesToOneReplica,
    declares({ asks: ['controller'] }),
  ),
  async function (this: SwitchlabWorld, who: string) {
    const server = await resolveOneServer(this.trial, who);
    await electAsOperator(this.trial, server);
  },
);

Then(
  'an operator cannot elect {who}',
  allOf(inControllerMode, appliesToOneReplica),
  async function (this: SwitchlabWorld, who: string) {
    const server = await resolveOneServer(this.trial, who);
    await assertElectionRefused(this.trial, server);
  },
);

When(
  'the master changes {int} times under traffic',
  traits(
    () => traitsOfPlannedElection('replaced repeatedly'),
    declares({ gives: [masterChanges], least: { broker: 2 } }),
    inControllerMode,
    whileProducing,
  ),
  async function (this: SwitchlabWorld, times: number) {
    await this.trial.with(MasterChanges).electUnderTraffic(times);
  },
);

When(
  'the master changes {int} times without a message',
  traits(
    () => traitsOfPlannedElection('replaced repeatedly while idle'),
    declares({ gives: [masterChanges], least: { broker: 2 } }),
    inControllerMode,
  ),
  async function (this: SwitchlabWorld, times: number) {
    await this.trial.with(MasterChanges).electIdle(times);
  },
);

Then(
  'each new master has a larger epoch, which starts at its log end',
  after(masterChanges),
  async function (this: SwitchlabWorld) {
    await this.trial.with(MasterChanges).assertEpochsGrew();
  },
);

When(
  'sends wait for a slave that receives nothing',
  declares({ gives: [prerequisites.disturbance] }, inControllerMode, whileProducing),
  async function (this: SwitchlabWorld) {
    await this.trial.with(WaitingSends).begin();
  },
);

When(
  'an operator elects the slave, and then the old master again',
  traits(
    () => traitsOfPlannedElection('replaced and elected again'),
    after('sends wait for a slave that receives nothing'),
  ),
  async function (this: SwitchlabWorld) {
    await this.trial.with(WaitingSends).failOverAndBack();
  },
);

When(secondGroup, needsControllers, async function (this: SwitchlabWorld) {
  await this.trial.with(FakeBrokerGroup).begin();
});

When(
  'the master of the second group requests the SyncStateSet {brokerIds}',
  allOf(after(secondGroup), declares({ gives: ['a request to the controllers'] })),
  async function (this: SwitchlabWorld, ids: readonly number[]) {
    await this.trial.with(ControllerRequests).requestSetOfSecondGroup(ids);
  },
);

Then(
  'the second group has the SyncStateSet {brokerIds}',
  after(secondGroup),
  async function (this: SwitchlabWorld, ids: readonly number[]) {
    await this.trial.with(FakeBrokerGroup).assertSet(ids);
  },
);

When('the master of the second group is killed', after(secondGroup), async function (this: SwitchlabWorld) {
  await this.trial.with(FakeBrokerGroup).loseMaster();
});

Then(
  'the slave with 4 GiB is elected',
  after('the master of the second group is killed'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(FakeBrokerGroup).assertLongestLogElected();
  },
);
