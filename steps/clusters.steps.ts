import { type DataTable, Given, When } from '@cucumber/cucumber';
import {
  startSlavesOfFirstReplica,
  makeControllerLeader,
  type MixedClusterParty,
} from '../tools/lab/actions/mixed-cluster.ts';
import { giveTopicToSlaves } from '../tools/lab/actions/operator.ts';
import { StoreHandover } from '../tools/lab/actions/store-handover.ts';
import { assertOnlySlavesConnected } from '../tools/lab/assertions/replication/connections.ts';
import { assertOneControllerGroup } from '../tools/lab/assertions/controllers/controllers.ts';
import { awaitTraffic } from '../tools/lab/assertions/roles/group.ts';
import { after, beforeCluster } from './support/after.ts';
import { startGroup } from './support/groups.ts';
import type { SettingParameter } from './support/params.ts';
import type { SwitchlabWorld } from './support/world.ts';

Given('brokers with the settings', beforeCluster, function (this: SwitchlabWorld, table: DataTable) {
  this.set('broker', table.rowsHash());
});

Given('brokers that wait for every in-sync replica', beforeCluster, function (this: SwitchlabWorld) {
  this.set('broker', { allAckInSyncStateSet: true });
});

Given('brokers that check who asks', beforeCluster, function (this: SwitchlabWorld) {
  this.profile = { ...this.profile, accessControl: true };
});

Given('controllers with {setting}', beforeCluster, function (this: SwitchlabWorld, setting: SettingParameter) {
  this.set('controller', setting);
});

Given(
  '{place} with {setting}',
  beforeCluster,
  function (this: SwitchlabWorld, name: string, setting: SettingParameter) {
    this.setOf(name, setting);
  },
);

Given('{place} starts later', beforeCluster, function (this: SwitchlabWorld, name: string) {
  this.heldBack = [...this.heldBack, name];
});

Given(
  'brokers {releases} under controllers {releases}',
  beforeCluster,
  async function (this: SwitchlabWorld, brokers: string, controllers: string) {
    await this.assertReleases({ broker: brokers, controller: controllers });
  },
);

Given('{group}{traffic}', async function (this: SwitchlabWorld, parts: readonly string[], traffic: boolean) {
  await startGroup(this, parts, traffic);
});

Given(
  'a group of 2 {brokers} brokers with {nameservers}',
  async function (this: SwitchlabWorld, brokers: string, nameservers: string) {
    await this.startTrial([nameservers, brokers]);
  },
);

Given(
  'a {word} with a slave, {word} brokers, with traffic',
  async function (this: SwitchlabWorld, brokerRole: string, release: string) {
    this.configOf = { ...this.configOf, 'broker-a-0': { brokerRole } };
    if (release === 'old') return await startGroup(this, ['nameservers/old', 'brokers/old']);
    await startGroup(this, ['nameservers/new-without-controller', 'brokers/fixed-role']);
    await giveTopicToSlaves(this.trial);
    await assertOnlySlavesConnected(this.trial);
  },
);

When('servers start with the default settings', async function (this: SwitchlabWorld) {
  this.profile = { ...this.profile, keys: { namesrv: {}, controller: {}, broker: {} } };
  this.heldBack = ['broker-a-1'];
  await this.startTrial(['nameservers/new-with-controller', 'brokers/fixed-role']);
});

Given(
  'a slave of the {party} and a master of the {party}{traffic}',
  async function (this: SwitchlabWorld, slave: MixedClusterParty, _master: MixedClusterParty, traffic: boolean) {
    this.heldBack = ['broker-a-1'];
    await this.startTrial(['nameservers/new-with-controller', `brokers/${slave}-follows`]);
    await startSlavesOfFirstReplica(this.trial);
    if (traffic) await awaitTraffic(this.trial);
  },
);

Given(
  'a group under two controllers of the implementation under test and one of the second, with traffic',
  async function (this: SwitchlabWorld) {
    // This controller joins after the other two have committed entries, so one controller of each implementation has
    // the whole log.
    const last = 'controller-1';
    this.heldBack = [last];
    await startGroup(this, ['nameservers/two-controllers-and-a-guest', 'brokers/controller-mode']);
    await this.trial.cluster.mend(this.trial.cluster.server(last));
    await assertOneControllerGroup(this.trial);
  },
);

Given(
  'a controller of the {party} leads the others',
  after('a group under two controllers of the implementation under test and one of the second'),
  async function (this: SwitchlabWorld, party: MixedClusterParty) {
    await makeControllerLeader(this.trial, party);
  },
);

/** Points `broker-b-0` at the store of `broker-a-0`. Their working folders are siblings. */
const storeOfTheFirst = {
  storePathRootDir: '../broker-a-0/store',
  storePathCommitLog: '../broker-a-0/store/commitlog',
};

Given('a DLedger broker of the {party}, with traffic', async function (this: SwitchlabWorld, party: MixedClusterParty) {
  this.configOf = { ...this.configOf, 'broker-b-0': storeOfTheFirst };
  this.heldBack = ['broker-b-0'];
  await startGroup(this, ['nameservers/old', `brokers/dledger-store-of-the-${party}`]);
});

When(
  'that broker stops, and a broker of the {party} starts with its store',
  after('a DLedger broker of the …, with traffic'),
  async function (this: SwitchlabWorld, _party: MixedClusterParty) {
    await this.trial.with(StoreHandover).handOver();
  },
);
