import path from 'node:path';
import { execa } from 'execa';
import { clusterPorts } from '../../../../lab/machine/ports.ts';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { createTimeline } from '../../../../lab/run/timeline.ts';
import type { Profile } from '../../../../lab/settings/profile.ts';
import { referenceTarget } from '../../../../lab/targets/reference.ts';
import { awaitCondition } from '../../../../lab/upgrade/conditions/await-condition.ts';
import { Site, type SiteMember } from '../../../../lab/upgrade/site.ts';
import { SimulatedAddresses } from './addresses.fixture.ts';
import type { StandInFactory, StandIn } from './stand-in.fixture.ts';
import { Cluster } from '../../../../lab/cluster/cluster.ts';
import { isConfiguredMaster, roleModeOf } from '../../../../lab/cluster/cluster-server.ts';

/** The user's machines, all simulated on this one. */
export interface Machines extends AsyncDisposable {
  readonly site: Site;
  readonly standIn: StandIn;
  readonly addresses: SimulatedAddresses;
  /** The folder with the user's files as given to the rehearsal. */
  readonly folder: string;
}

export interface MachinesOptions {
  readonly folder: string;
  readonly setUp: StandInFactory;
  readonly profile: Profile;
  /** The folder for logs and for data that processes write outside the user's files. */
  readonly scratch: string;
}

export async function createMachines({ folder, setUp, profile, scratch }: MachinesOptions): Promise<Machines> {
  await using resources = new AsyncDisposableStack();
  const addresses = new SimulatedAddresses();
  const ports = clusterPorts();
  const timeline = createTimeline(path.join(scratch, 'timeline.ndjson'));
  const mqadmin = (version: string, words: readonly string[]) => runMqadmin(version, words, addresses);
  const standIn = await setUp({ folder, scratch, addresses, ports, profile, note: timeline.note, mqadmin });
  const cluster = resources.use(Cluster.empty(timeline, profile, { account: null }));
  resources.defer(() => standIn[Symbol.asyncDispose]?.());
  const members = standIn.processes.map(({ member }) => member);
  const site = new Site({
    members,
    from: referenceTarget('old'),
    to: referenceTarget('new'),
    clusterName: standIn.processes.find(({ program }) => program.role === 'broker')!.program.pairs.brokerClusterName!,
    cluster,
  });
  cluster.observer.watch();
  const owned = resources.move();
  return { site, standIn, addresses, folder, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}

/** Starts the pre-upgrade cluster: NameServers, controllers, the master of each group, and then the other brokers. */
export async function startAll({ site, standIn }: Machines, profile: Profile): Promise<void> {
  const { ready } = profile.deadlines;
  const start = async (members: readonly SiteMember[]) => {
    const selected = standIn.processes.filter(({ member }) => members.includes(member));
    await Promise.all(selected.map((process) => standIn.start?.(process) ?? process.member.prepared.process.start()));
    await Promise.all(members.map(({ prepared }) => prepared.process.waitReady(ready)));
  };
  const groups = site.groups(false);
  const masters = groups.flatMap((group) => {
    const replicas = site.replicas(group);
    // A DLedger group has no master until most of its members run.
    if (roleModeOf(replicas[0]!.prepared.config) === 'dledger') return replicas;
    return replicas.find(({ prepared }) => isConfiguredMaster(prepared.config)) ?? replicas[0]!;
  });
  await start(site.namesrvs);
  await start(site.controllers.filter(({ joins }) => !joins));
  await start(masters);
  await awaitCondition('online', site, groups, profile);
  await start(site.brokers.filter((broker) => !masters.includes(broker)));
  await awaitCondition('online', site, groups, profile);
}

async function runMqadmin(version: string, words: readonly string[], addresses: SimulatedAddresses): Promise<string> {
  const program = path.join(projectRoot, 'reference-impl/bin/mqadmin.ts');
  const release = version.startsWith('4.') ? 'old' : 'new';
  const asked = words.map((word) => addresses.toLocal(word));
  const args = ['--disable-warning=ExperimentalWarning', program, '--release', release, ...asked];
  const { all } = await execa(process.execPath, args, { all: true, reject: false });
  return addresses.toUser(all);
}
