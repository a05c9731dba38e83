import path from 'node:path';
import { type DataTable, Given, Then, When } from '@cucumber/cucumber';
import { ScenarioError, SetupError } from '../tools/base/errors.ts';
import { displayPath } from '../tools/base/paths/user-folder.ts';
import { siteNamePattern, splitHosts } from '../tools/base/sites.ts';
import {
  checkFailover,
  failoverCheckStep,
  measureOutageOnTimeout,
} from '../tools/lab/actions/faults/failover-check.ts';
import { MachineFailures } from '../tools/lab/actions/faults/lost-servers.ts';
import { networkCutStep, Partition } from '../tools/lab/actions/faults/partition.ts';
import { awaitRoleInArea, moveControllerLeaderIntoArea, moveMasterIntoArea } from '../tools/lab/actions/leaders.ts';
import { restartOneByOne } from '../tools/lab/actions/rolling-restart.ts';
import { OutageMeter } from '../tools/lab/assertions/messages/outage-meter.ts';
import {
  assertFailoverWithin,
  assertSiteCannotWrite,
  awaitSiteWrites,
} from '../tools/lab/assertions/messages/site-writes.ts';
import { allClientKinds, type ClientKind } from '../tools/lab/judge/invariants/client-kinds.ts';
import { readTopology } from '../tools/lab/settings/topology.ts';
import { ClientProbes } from '../tools/lab/stock-clients/probes/client-probes.ts';
import { profileForClusterTimeouts } from '../tools/lab/user-cluster/own-timeouts.ts';
import { readCheckedCluster } from '../tools/suite/user-cluster/checked-cluster.ts';
import { trafficPrerequisites } from '../tools/lab/settings/step-traits.ts';
import {
  after,
  afterLostMaster,
  afterTraffic,
  beforeCluster,
  whileProducing,
  needsControllers,
} from './support/after.ts';
import { startGroup } from './support/groups.ts';
import { arrangeOrCheckStep } from './support/state.ts';
import { explainMissedObjective } from '../tools/lab/trial/missing-master.ts';
import { allOf, declares, traitsOfFaultOnServers, traitsOfFaultOnRole, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

/** Calls `read`, and converts an error in a user's file into a `ScenarioError`, which marks the scenario as invalid. */
function readUserFile<T>(read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    return throwAsScenarioError(thrown);
  }
}

function throwAsScenarioError(thrown: unknown): never {
  throw thrown instanceof SetupError ? new ScenarioError(thrown.message, { cause: thrown }) : thrown;
}

function topologyName(name: string, featureFolder: string): string {
  return /\.ya?ml$/.test(name) ? displayPath(path.resolve(featureFolder, name)) : name;
}

Given(
  'the topology {string}{traffic}',
  traits((name: string, hasTraffic: boolean, featureFolder: string) => ({
    topology: [topologyName(name, featureFolder)],
    hasTraffic,
  })),
  async function (this: SwitchlabWorld, name: string, traffic: boolean) {
    const topology = readUserFile(() => readTopology(topologyName(name, this.featureFolder)));
    if (topology.brokers.length === 0 || topology.namesrvs.length === 0)
      throw new ScenarioError(`${name}: a scenario needs a topology with namesrvs and brokers.`);
    if (Object.keys(this.sites).length > 0)
      throw new ScenarioError(`"Given the sites" is for configuration files. Write the sites into ${name}.`);
    await startGroup(this, topology, traffic);
  },
);

Given('the sites', beforeCluster, function (this: SwitchlabWorld, table: DataTable) {
  const rows = table.raw();
  if (!rows.every((row) => row.length === 2 && siteNamePattern.test(row[0]!)))
    throw new ScenarioError('Each row needs a site and its hosts, such as | east | mq-1, mq-2 |.');
  const bySite = [...Map.groupBy(rows, ([site]) => site!)];
  this.sites = Object.fromEntries(
    bySite.map(([site, siteEntries]) => [site, siteEntries.flatMap(([, hosts]) => splitHosts(hosts!))]),
  );
});

Given(
  'the cluster in {string}{traffic}',
  traits((folder: string, hasTraffic: boolean, featureFolder: string) => ({
    clusterFiles: path.resolve(featureFolder, folder),
    hasTraffic,
  })),
  async function (this: SwitchlabWorld, folder: string, traffic: boolean) {
    const request = { base: this.featureFolder, path: folder, sites: this.sites, hosts: [] };
    const read = (release: string | null) => readCheckedCluster({ ...request, release }).catch(throwAsScenarioError);
    // Read the files for the new release first. As in every scenario, a cluster in controller mode runs on the new
    // release, even if the target names only an old release.
    const onNew = await read(await this.brokerRelease('new'));
    const isElected = onNew.topology.brokers.some(({ roles }) => roles === 'elected');
    const { topology, notes, fixFirst } = isElected ? onNew : await read(await this.brokerRelease());
    this.profile = profileForClusterTimeouts(this.profile, topology);
    await startGroup(this, topology, traffic);
    for (const note of [
      `The servers have the timeouts of ${folder}, not those of the run's profile.`,
      ...fixFirst,
      ...notes,
    ])
      this.trial.observe('configuration', folder, note);
  },
);

Given(
  'the master is in/on {area}',
  arrangeOrCheckStep<string>({
    arrange: (trial, area) => measureOutageOnTimeout(trial, moveMasterIntoArea(trial, area)),
    check: (trial, area) => awaitRoleInArea(trial, 'the master', area),
  }),
);

Given(
  'the leading controller is in/on {area}',
  needsControllers,
  arrangeOrCheckStep<string>({
    arrange: moveControllerLeaderIntoArea,
    check: (trial, area) => awaitRoleInArea(trial, 'the leading controller', area),
  }),
);

When(
  '{who} is/are lost',
  traits(
    (who: string) => traitsOfFaultOnServers('lost', who),
    declares({ kills: '{who} when it comes back, and pauses it until then' }),
  ),
  async function (this: SwitchlabWorld, who: string) {
    await this.trial.with(MachineFailures).lose(who);
  },
);

When(
  'the link between the sites {string} and {string} is cut',
  traits(() => traitsOfFaultOnRole('network', 'cut between sites'), declares({ gives: [networkCutStep] })),
  async function (this: SwitchlabWorld, first: string, second: string) {
    await this.trial.with(Partition).separate(first, second, null);
  },
);

When(
  'the link between the sites {string} and {string} is slowed by {int} ms',
  traits(() => traitsOfFaultOnRole('network', 'slow between sites'), declares({ gives: [networkCutStep] })),
  async function (this: SwitchlabWorld, first: string, second: string, latencyMs: number) {
    await this.trial.with(Partition).separate(first, second, latencyMs);
  },
);

Then('clients in site {string} can write', afterTraffic, async function (this: SwitchlabWorld, site: string) {
  await awaitSiteWrites(this.trial, site);
});

Then('clients in site {string} cannot write', afterTraffic, async function (this: SwitchlabWorld, site: string) {
  await assertSiteCannotWrite(this.trial, site);
});

Then(
  'another replica accepts writes within {int} s',
  allOf(afterLostMaster, whileProducing),
  async function (this: SwitchlabWorld, seconds: number) {
    await assertFailoverWithin(this.trial, seconds * 1000).catch((thrown: unknown) => {
      throw explainMissedObjective(this.trial, thrown);
    });
  },
);

const measuring = 'producers that measure outages';

Given(measuring, declares({ gives: trafficPrerequisites, ownsTraffic: true }), async function (this: SwitchlabWorld) {
  await this.trial.with(OutageMeter).startTraffic();
});

Then('the outage is measured', after(measuring), async function (this: SwitchlabWorld) {
  await this.trial.with(OutageMeter).measure();
});

Then(
  'lost messages are counted, and the settings allow their loss',
  afterTraffic,
  async function (this: SwitchlabWorld) {
    await this.trial.with(OutageMeter).countLosses();
  },
);

When(
  'the replicas are restarted one by one',
  traits(() => traitsOfFaultOnServers('terminated', 'every replica')),
  async function (this: SwitchlabWorld) {
    await measureOutageOnTimeout(this.trial, restartOneByOne(this.trial));
  },
);

Then(
  failoverCheckStep,
  declares({ gives: ['the outage is measured'] }, after(measuring, 'the production workload runs')),
  async function (this: SwitchlabWorld) {
    await checkFailover(this.trial);
  },
);

const probes = 'stock clients of the kinds "…"';
const probing = 'stock clients of the kinds {string}';

Given(probing, declares({ gives: [probes] }, after(measuring)), async function (this: SwitchlabWorld, list: string) {
  const kinds = [...new Set(list.trim().split(/[\s,]+/))] as ClientKind[];
  const unknownKind = kinds.find((kind) => !allClientKinds.includes(kind));
  if (unknownKind !== undefined)
    throw new ScenarioError(`"${unknownKind}" is no kind of client. Choose from ${allClientKinds.join(', ')}.`);
  await this.trial.with(ClientProbes).start(kinds);
});

Then(
  'the outage of each stock client is measured',
  after(probes, 'the outage is measured'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(ClientProbes).measure();
  },
);

Then(
  'the messages of each stock client are counted',
  after('the outage of each stock client is measured'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(ClientProbes).count();
  },
);
