import { type DataTable, Given, Then, When } from '@cucumber/cucumber';
import {
  assertRunsImplementation,
  startSlavesOfFirstReplica,
  makeControllerLeader,
  type MixedClusterImplementation,
} from '../tools/lab/actions/mixed-cluster.ts';
import { StoreHandover } from '../tools/lab/actions/store-handover.ts';
import { assertOneControllerGroup } from '../tools/lab/assertions/controllers/controllers.ts';
import { awaitTraffic } from '../tools/lab/assertions/roles/group.ts';
import { isSettingTrue, type Settings } from '../tools/base/input/settings-file.ts';
import type { Role } from '../tools/lab/settings/role.ts';
import { roleFromProcessName } from '../tools/lab/settings/overridden-settings.ts';
import { controllerModeOnly, prerequisites, type StepTraits } from '../tools/lab/settings/step-traits.ts';
import { leadingController, resolveServers, serverPhraseForName } from '../tools/lab/trial/who.ts';
import { allowedAnywhere, beforeCluster } from './support/after.ts';
import { startGroup, startWithConnectedSlaves } from './support/groups.ts';
import type { SettingParameter } from './support/params.ts';
import { arrangeOrCheckStep } from './support/state.ts';
import { declares, requireWordAmong, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const fixedRoles = (release: string) =>
  release === 'old' ? ['nameservers/old', 'brokers/old'] : ['nameservers/new-without-controller', 'brokers/fixed-role'];
const masterRoles = ['SYNC_MASTER', 'ASYNC_MASTER'];
const withTwoSlaves = ['nameservers/new-without-controller', 'brokers/fixed-role-three'];
const withDefaults = ['nameservers/new-with-controller', 'brokers/fixed-role'];
const withSlaveOf = (party: MixedClusterImplementation) => [
  'nameservers/new-with-controller',
  `brokers/${party}-follows`,
];
const withFixedSlaveOf = (party: MixedClusterImplementation) => [
  'nameservers/new-without-controller',
  `brokers/fixed-${party}-follows`,
];
const mixedControllers = ['nameservers/two-controllers-and-a-guest', 'brokers/controller-mode'];
const dledgerStoreOf = (party: MixedClusterImplementation) => [
  'nameservers/old',
  `brokers/dledger-store-of-the-${party}`,
];

/**
 * Returns the traits of a step that sets server settings. A setting that enables controller mode or DLedger restricts
 * the step to that mode: the step that starts the cluster chooses the mode, and a setting cannot switch to another.
 */
function settingTraits(role: Role, settings: Settings): StepTraits {
  if (isSettingTrue(settings.enableControllerMode)) return { role, settings, modes: controllerModeOnly };
  return isSettingTrue(settings.enableDLegerCommitLog) ? { role, settings, modes: ['dledger'] } : { role, settings };
}

Given(
  'brokers with the settings',
  traits((table: DataTable) => settingTraits('broker', table.rowsHash()), beforeCluster),
  function (this: SwitchlabWorld, table: DataTable) {
    this.set('broker', table.rowsHash());
  },
);

Given(
  'brokers that wait for every in-sync replica',
  traits(() => ({ settings: { allAckInSyncStateSet: true }, role: 'broker' }), beforeCluster),
  function (this: SwitchlabWorld) {
    this.set('broker', { allAckInSyncStateSet: true });
  },
);

Given(
  'brokers with access control',
  traits(() => ({ settings: { accessControl: true } }), beforeCluster),
  function (this: SwitchlabWorld) {
    this.profile = { ...this.profile, accessControl: true };
  },
);

for (const [servers, role] of Object.entries({
  brokers: 'broker',
  controllers: 'controller',
  NameServers: 'namesrv',
} as const))
  Given(
    `${servers} with {setting}`,
    traits((settings: SettingParameter) => settingTraits(role, settings), beforeCluster),
    function (this: SwitchlabWorld, setting: SettingParameter) {
      this.set(role, setting);
    },
  );

Given(
  '{place} with {setting}',
  traits(
    (name: string, settings: SettingParameter) => ({
      settings,
      role: roleFromProcessName(name),
      isOfOneProcess: true,
      least: serverPhraseForName(name).least,
    }),
    beforeCluster,
  ),
  function (this: SwitchlabWorld, name: string, setting: SettingParameter) {
    this.setOf(name, setting);
  },
);

Given(
  '{place} starts later',
  traits(
    (name: string) => ({ least: serverPhraseForName(name).least }),
    declares({ gives: [prerequisites.heldBack] }),
    beforeCluster,
  ),
  function (this: SwitchlabWorld, name: string) {
    this.heldBack = [...this.heldBack, name];
  },
);

Given(
  'brokers {releases} under controllers {releases}',
  allowedAnywhere,
  async function (this: SwitchlabWorld, brokers: string, controllers: string) {
    await this.assertReleases({ broker: brokers, controller: controllers });
  },
);

Given(
  '{group}{traffic}',
  traits((topology: readonly string[], hasTraffic: boolean) => ({ topology, hasTraffic })),
  async function (this: SwitchlabWorld, parts: readonly string[], traffic: boolean) {
    await startGroup(this, parts, traffic);
  },
);

const ofPair = traits((brokers: string, nameservers: string) => ({ topology: [nameservers, brokers] }));

async function startPair(this: SwitchlabWorld, brokers: string, nameservers: string): Promise<void> {
  await this.startTrial([nameservers, brokers]);
}

Given('a group of 2 {brokers} brokers with {nameservers}', ofPair, startPair);

When('a group of 2 {brokers} brokers starts with {nameservers}', ofPair, startPair);

Given(
  'a(n) {word} with a slave, {word} brokers, with traffic',
  traits((brokerRole: string, release: string) => ({
    ...requireWordAmong(release, ['old', 'new']),
    ...requireWordAmong(brokerRole, masterRoles),
    topology: fixedRoles(release),
    settings: { brokerRole },
    hasTraffic: true,
  })),
  async function (this: SwitchlabWorld, brokerRole: string, release: string) {
    this.configOf = { ...this.configOf, 'broker-a-0': { brokerRole } };
    await (release === 'old' ? startGroup : startWithConnectedSlaves)(this, fixedRoles(release));
  },
);

Given(
  'a(n) {word} with two slaves, new brokers, with traffic',
  traits((brokerRole: string) => ({
    ...requireWordAmong(brokerRole, masterRoles),
    topology: withTwoSlaves,
    settings: { brokerRole },
    hasTraffic: true,
  })),
  async function (this: SwitchlabWorld, brokerRole: string) {
    this.setOf('broker-a-0', { brokerRole });
    await startWithConnectedSlaves(this, withTwoSlaves);
  },
);

When(
  'servers start with the default settings',
  traits(() => ({ topology: withDefaults }), declares({ gives: [prerequisites.heldBack] })),
  async function (this: SwitchlabWorld) {
    this.profile = { ...this.profile, keys: { namesrv: {}, controller: {}, broker: {} } };
    this.heldBack = ['broker-a-1'];
    await this.startTrial(withDefaults);
  },
);

Given(
  'a slave of the {party} and a master of the {party}{traffic}',
  traits(
    (slave: MixedClusterImplementation, _master: MixedClusterImplementation, hasTraffic: boolean) => ({
      topology: withSlaveOf(slave),
      hasTraffic,
    }),
    declares({ gives: [prerequisites.heldBack] }),
  ),
  async function (
    this: SwitchlabWorld,
    slave: MixedClusterImplementation,
    _master: MixedClusterImplementation,
    traffic: boolean,
  ) {
    await startWithFirstAsMaster(this, withSlaveOf(slave), traffic);
  },
);

Given(
  'fixed roles for a slave of the {party} and a master of the {party}, with traffic',
  traits((slave: MixedClusterImplementation) => ({ topology: withFixedSlaveOf(slave), hasTraffic: true })),
  async function (this: SwitchlabWorld, slave: MixedClusterImplementation, _master: MixedClusterImplementation) {
    await startGroup(this, withFixedSlaveOf(slave));
  },
);

Given(
  '{mixedBrokers} under {mixedControllers}{traffic}',
  traits(
    (brokers: string, controllers: string, hasTraffic: boolean) => ({
      topology: [controllers, brokers],
      hasTraffic,
    }),
    declares({ gives: [prerequisites.heldBack] }),
  ),
  async function (this: SwitchlabWorld, brokers: string, controllers: string, traffic: boolean) {
    await startWithFirstAsMaster(this, [controllers, brokers], traffic);
  },
);

async function startWithFirstAsMaster(
  world: SwitchlabWorld,
  parts: readonly string[],
  traffic: boolean,
): Promise<void> {
  world.heldBack = ['broker-a-1'];
  await world.startTrial(parts);
  await startSlavesOfFirstReplica(world.trial);
  if (traffic) await awaitTraffic(world.trial);
}

Then('{who} run(s) the {party}', async function (this: SwitchlabWorld, who: string, party: MixedClusterImplementation) {
  assertRunsImplementation(this.trial, await resolveServers(this.trial, who), party);
});

Given(
  'a group under two controllers of the implementation under test and one of the second, with traffic',
  traits(() => ({ topology: mixedControllers, hasTraffic: true })),
  async function (this: SwitchlabWorld) {
    // Start this controller only after the other two have committed entries, so that one controller of each
    // implementation has the whole log.
    const last = 'controller-1';
    this.heldBack = [last];
    await startGroup(this, mixedControllers);
    await this.trial.cluster.mend(this.trial.cluster.server(last));
    await assertOneControllerGroup(this.trial);
  },
);

Given(
  'a controller of the {party} leads the others',
  declares({ least: { controller: 2 } }),
  arrangeOrCheckStep<MixedClusterImplementation>({
    arrange: makeControllerLeader,
    check: async (trial, party) => assertRunsImplementation(trial, [await leadingController(trial)], party),
  }),
);

When(
  'a controller of the {party} takes the lead',
  declares({ least: { controller: 2 }, gives: [prerequisites.disturbance] }),
  async function (this: SwitchlabWorld, party: MixedClusterImplementation) {
    await makeControllerLeader(this.trial, party);
  },
);

const dledgerBroker = 'a DLedger broker of the …, with traffic';

/** Points `broker-b-0` at the store of `broker-a-0`. Their working folders are siblings. */
const storeOfTheFirst = {
  storePathRootDir: '../broker-a-0/store',
  storePathCommitLog: '../broker-a-0/store/commitlog',
};

Given(
  'a DLedger broker of the {party}, with traffic',
  traits(
    (party: MixedClusterImplementation) => ({ topology: dledgerStoreOf(party), hasTraffic: true }),
    declares({ gives: [dledgerBroker] }),
  ),
  async function (this: SwitchlabWorld, party: MixedClusterImplementation) {
    this.configOf = { ...this.configOf, 'broker-b-0': storeOfTheFirst };
    this.heldBack = ['broker-b-0'];
    await startGroup(this, dledgerStoreOf(party));
  },
);

When(
  'that broker stops, and a broker of the {party} starts with its store',
  declares({ needs: [dledgerBroker], gives: ['that broker stops, and a broker of the … starts with its store'] }),
  async function (this: SwitchlabWorld, _party: MixedClusterImplementation) {
    await this.trial.with(StoreHandover).handOver();
  },
);
