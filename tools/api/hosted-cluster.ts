import { Cluster } from '../lab/cluster/cluster.ts';
import { plannedAddress, type PlannedServer } from '../lab/cluster/plan-servers.ts';
import { prepareTargets, targetsOfTopology } from '../lab/cluster/prepare-targets.ts';
import { parseFaultName } from '../lab/faults/faults.ts';
import { temporaryFolder } from '../lab/machine/folders.ts';
import { assertListenHost, loopbackHost } from '../lab/machine/listening.ts';
import type { LabProcess } from '../lab/machine/processes.ts';
import type { Link } from '../lab/network/link.ts';
import { startLinkServer } from '../lab/network/link-server.ts';
import { SetupError } from '../base/errors.ts';
import { until } from '../base/waiting/until.ts';
import { type Profile, profileNameWithAccessControl, readProfile } from '../lab/settings/profile.ts';
import { readTopology } from '../lab/settings/topology.ts';
import { resolveTargets } from '../lab/targets/resolve-targets.ts';
import { parseTargets } from '../lab/targets/targets.ts';
import { assertSettingsApplied } from './applied-settings.ts';
import type { ClusterOperations, StartedCluster, StartRequest } from './operations.ts';
import { resolveGroupName, findServersByNameOrRole } from './server-names.ts';
import { realHost } from '../lab/host/real/real-host.ts';

interface Parts {
  readonly cluster: Cluster;
  readonly profile: Profile;
  /** The reason why this cluster's links cannot be cut, or null if they can be cut. */
  readonly uncut: string | null;
  readonly logFolder: string;
  readonly resources: AsyncDisposableStack;
}

/** The cluster of one `startCluster` call, inside the child process that runs it. */
export class HostedCluster implements Omit<ClusterOperations, 'start'> {
  readonly #parts: Parts;
  readonly #say: (line: string) => void;
  /**
   * The name of the server that last received a fault under the name `master`. When that fault is cleared, `master`
   * refers to this server and not to the new master.
   */
  #lostMaster: string | null = null;

  private constructor(parts: Parts, say: (line: string) => void) {
    this.#parts = parts;
    this.#say = say;
  }

  /** Resolves when every server is ready and every broker has joined its group. */
  static async start(request: StartRequest, say: (line: string) => void): Promise<HostedCluster> {
    const listen = request.listen ?? loopbackHost;
    assertListenHost('listen', listen);
    const topology = readTopology(...request.topology);
    const guest = request.guest === null ? null : await resolveTargets(request.guest);
    const targets = parseTargets(await resolveTargets(request.target), guest);
    const profile = readProfile(
      profileNameWithAccessControl(request.profile ?? targets.defaultProfile, request.accessControl),
    );
    await using resources = new AsyncDisposableStack();
    const logFolder = request.logFolder ?? resources.use(await temporaryFolder()).path;
    const hasLinks = request.links ?? targets.all.every(({ dialling }) => dialling === 'address-book');
    const [linkServer] = await Promise.all([
      hasLinks ? startLinkServer({ runFolder: logFolder }) : null,
      prepareTargets(targetsOfTopology(targets, topology)),
    ]);
    resources.use(linkServer);
    const { config, configOf } = request;
    const toxiproxyUrl = linkServer?.url ?? null;
    const cluster = resources.use(
      await Cluster.prepare(topology, {
        targets,
        profile,
        seed: 0,
        host: realHost(toxiproxyUrl),
        evidenceFolder: logFolder,
        config,
        configOf,
        failpoints: request.failpoints,
        listen,
      }),
    );
    assertSettingsApplied(cluster.plan, request);
    await cluster.startAll({ profile });
    say(`${cluster.plan.processes.map(({ name }) => name).join(', ')}: ready`);
    const withoutServer = linkServer?.text ?? 'start the cluster with { links: true }.';
    const uncut = toxiproxyUrl === null ? withoutServer : null;
    const hosted = new HostedCluster({ cluster, profile, uncut, logFolder, resources: resources.move() }, say);
    try {
      await hosted.online();
    } catch (thrown) {
      await hosted.stop();
      throw thrown;
    }
    return hosted;
  }

  get started(): StartedCluster {
    const { cluster, profile, logFolder } = this.#parts;
    const ports = cluster.plan.servers.flatMap((server) => server.ports);
    return {
      servers: cluster.plan.servers.map((server) => {
        return {
          name: server.name,
          role: server.role,
          address: plannedAddress(server),
          brokerName: server.member?.group.group ?? null,
        };
      }),
      logFolder,
      dials: Object.fromEntries(ports.map(({ announced, listens }) => [announced, listens])),
      account: cluster.plan.account,
      quietMs: profile.deadlines.quiet,
    };
  }

  async online(): Promise<void> {
    const { cluster, profile } = this.#parts;
    const groups = new Set(cluster.plan.servers.flatMap(({ member }) => member?.group.group ?? []));
    const look = async () => {
      const states = await Promise.all([...groups].map((group) => cluster.stateOf(group)));
      return states.flatMap(({ missing }) => missing).join('; ');
    };
    await until('The cluster is not fully online', look, (missing) => missing === '', {
      deadlineMs: profile.deadlines.online,
    });
    this.#say('every broker is in its group');
  }

  async master(brokerName: string | null): Promise<string> {
    const { cluster, profile } = this.#parts;
    const group = resolveGroupName(cluster.plan.servers, brokerName);
    const isRunning = (name: string) => cluster.process(name).state === 'running';
    const look = async () => (await cluster.observer.master(group)).name;
    return await until(`${group} has no running master`, look, isRunning, { deadlineMs: profile.deadlines.switch });
  }

  async syncStateSet(brokerName: string | null): Promise<string[]> {
    const { cluster, profile } = this.#parts;
    const group = resolveGroupName(cluster.plan.servers, brokerName);
    const replicas = cluster.replicas(group);
    if (replicas[0]!.member!.group.roles !== 'elected')
      throw new SetupError(`${group} has no SyncStateSet, because it is not in controller mode.`);
    const look = async () => (await cluster.observer.record(group))?.inSyncReplicas ?? [];
    const inSync = await until(`${group} has no SyncStateSet`, look, ({ length }) => length > 0, {
      deadlineMs: profile.deadlines.switch,
    });
    const addresses = inSync.map(({ brokerAddress }) => brokerAddress);
    return replicas.filter((replica) => addresses.includes(cluster.addressOf(replica))).map(({ name }) => name);
  }

  async hit(place: string, fault: string, brokerName: string | null): Promise<string> {
    const { cluster } = this.#parts;
    const name = parseFaultName(fault);
    const servers = await this.#serversAt(place, brokerName);
    const living = onePerProcess(servers).filter(({ process }) => isLiving(cluster.process(process)));
    await Promise.all(living.map((server) => cluster.hit(server, name)));
    const names = servers.map((server) => server.name).join(';');
    if (place === 'master') this.#lostMaster = names;
    this.#say(`${names}: ${name}`);
    return names;
  }

  async mend(place: string | null): Promise<void> {
    const { cluster } = this.#parts;
    const lost = place === 'master' ? (this.#lostMaster ?? place) : place;
    const servers = lost === null ? cluster.plan.servers : await this.#serversAt(lost);
    const { ready } = this.#parts.profile.deadlines;
    const cleared = onePerProcess(servers).map(async (server) => {
      await cluster.mend(server);
      await cluster.process(server.name).waitReady(ready);
    });
    await Promise.all(cleared);
    this.#say(`${servers.map(({ name }) => name).join(', ')}: faults cleared`);
  }

  async resume(place: string): Promise<void> {
    const { cluster } = this.#parts;
    const servers = await this.#serversAt(place === 'master' ? (this.#lostMaster ?? place) : place);
    for (const { name } of servers) if (cluster.process(name).state === 'paused') cluster.process(name).resume();
  }

  async cut(first: string, second: string): Promise<void> {
    const { uncut } = this.#parts;
    if (uncut !== null) throw new SetupError(`Links cannot be cut: ${uncut}`);
    const here = await this.#serversAt(first);
    const there = await this.#serversAt(second);
    const links = this.#links.filter(({ from, to }) => {
      const joins = (a: readonly PlannedServer[], b: readonly PlannedServer[]) =>
        a.some(({ name }) => name === from) && b.some(({ name }) => name === to);
      return joins(here, there) || joins(there, here);
    });
    if (links.length === 0)
      throw new SetupError(`Nothing to cut: ${first} and ${second} do not connect to each other.`);
    await Promise.all(links.map((link) => this.#blackhole(link)));
    this.#say(`${first} and ${second}: cut`);
  }

  async heal(): Promise<void> {
    const { cluster } = this.#parts;
    for (const { name } of cluster.plan.processes) await this.resume(name);
    await Promise.all(this.#links.filter(({ fault }) => fault !== 'none').map((link) => link.heal()));
    this.#say('healed');
  }

  async stop(): Promise<void> {
    await this.#parts.resources.disposeAsync();
  }

  get #links(): Link[] {
    const { cluster } = this.#parts;
    return cluster.plan.servers.flatMap(({ name }) => cluster.linksTo(name));
  }

  async #blackhole(link: Link): Promise<void> {
    if (link.fault !== 'none') return;
    const isRunning = this.#parts.cluster.process(link.to).state === 'running';
    await link.blackhole().catch((thrown: unknown) => {
      // Ignore the error if the server is not running. Cutting a link to a stopped server takes effect, but cannot be
      // verified.
      if (isRunning) throw thrown;
    });
  }

  async #serversAt(place: string, brokerName: string | null = null): Promise<PlannedServer[]> {
    const { cluster } = this.#parts;
    return place === 'master'
      ? [cluster.server(await this.master(brokerName))]
      : place.split(';').flatMap((name) => findServersByNameOrRole(cluster.plan.servers, name));
  }
}

const isLiving = ({ state }: LabProcess) => state === 'running' || state === 'paused';

/** Keeps one server per process, since a NameServer and its embedded controller share one. */
function onePerProcess(servers: readonly PlannedServer[]): PlannedServer[] {
  return [...new Map(servers.map((server) => [server.process, server])).values()];
}
