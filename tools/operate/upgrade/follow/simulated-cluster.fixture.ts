import type { StepsFile } from '../runbook/steps-file.ts';
import type { StoredStep } from './observe/expected-state.ts';
import type { BrokerData } from '../../../../reference-impl/remoting/bodies/broker-data.ts';
import type { ServerIdentity } from '../../../model/cluster/server.ts';
import { controllerAt, namesrvWith, recordOf } from '../../../model/cluster/snapshot.fixture.ts';
import {
  type BrokerSnapshot,
  type LogEnd,
  nextLogEnd,
  noBrokerState,
  type ReplicasInfo,
  isResponding,
  type ServerSnapshot,
  type Snapshot,
} from '../../../model/cluster/snapshot.ts';
import type { UnreachableReason } from '../../../model/cluster/unreachable.ts';

interface Process {
  runs: boolean;
  release: string | null;
  /** The release that the next start will run. */
  installed: string | null;
  bootMs: number;
  takesWrites: boolean;
  isFrozen: boolean;
  logEnd: number;
  /** The keys that steps have set in its file, and those that the running process has read. */
  file: Readonly<Record<string, string>>;
  read: Readonly<Record<string, string>>;
}

/**
 * A cluster that a test controls step by step, to check the wording and timing of messages. It needs only a
 * `steps.json`. The model in `simulation` checks that the advice is right.
 */
export class SimulatedCluster {
  /** Replicas that are running but have not caught up. */
  readonly behind = new Set<string>();
  /** Servers that are running but do not respond to `follow`. */
  readonly unreachable = new Map<string, UnreachableReason>();
  /** How a request to a stopped server fails. */
  whenStopped: UnreachableReason = { kind: 'stopped' };
  readonly withoutRelease = new Set<string>();
  /** Groups that store one more message although their writes are forbidden. */
  readonly lateWrites = new Set<string>();
  readonly refusingReads = new Set<string>();
  readonly unregistered = new Set<string>();
  readonly settings = new Map<string, Readonly<Record<string, string>>>();
  readonly runtime = new Map<string, Readonly<Record<string, string>>>();
  readonly #reported = new Map<string, LogEnd | null>();
  readonly #runbook: StepsFile;
  readonly #processes: Map<string, Process>;
  readonly #masters = new Map<string, string>();
  /** Groups with fixed roles. */
  readonly #fixed = new Set<string>();
  #atMs = 0;

  constructor(runbook: StepsFile) {
    this.#runbook = runbook;
    const begin = { bootMs: 0, takesWrites: true, isFrozen: false, logEnd: 0, file: {}, read: {} };
    this.#processes = new Map(
      runbook.servers.map(({ name, runs, release }) => [name, { runs, release, installed: release, ...begin }]),
    );
    // A group's initial master is the last that a step stops.
    for (const { name, group } of runbook.servers) if (group !== null) this.#masters.set(group, name);
    for (const { verb, groups, servers } of runbook.steps)
      if (verb === 'stop' && this.#replicas(groups[0]!).includes(servers[0]!))
        this.#masters.set(groups[0]!, servers[0]!);
    if (this.#running('controller').length === 0) this.#fixed = new Set(this.#masters.keys());
  }

  runStep({ verb, servers, groups, release, settings = [] }: StoredStep): void {
    for (const { server, key, value } of verb === 'set' ? settings : []) {
      const process = this.#processes.get(server)!;
      process.file = { ...process.file, [key]: value };
    }
    if (verb === 'set' && this.#runbook.steps.some(({ after }) => after.includes('elected')))
      for (const group of groups) this.#fixed.delete(group);
    for (const name of servers)
      if (verb === 'stop') this.stop(name);
      else if (verb === 'start') this.start(name);
      else if (verb === 'upgrade') this.#processes.get(name)!.installed = release;
      else if (verb === 'forbid writes') this.#processes.get(name)!.takesWrites = false;
      else if (verb === 'freeze') this.#processes.get(name)!.isFrozen = true;
      else if (verb === 'allow writes') this.#processes.get(name)!.takesWrites = true;
  }

  /** Stops a server. In controller mode, an in-sync replica takes over from a stopped master. */
  stop(name: string): void {
    this.#processes.get(name)!.runs = false;
    for (const [group, master] of this.#masters) {
      const other = this.#inSync(group)[0];
      if (master === name && other !== undefined && !this.#fixed.has(group)) this.#masters.set(group, other);
    }
  }

  start(name: string): void {
    const process = this.#processes.get(name)!;
    Object.assign(process, {
      runs: true,
      isFrozen: false,
      release: process.installed,
      read: process.file,
      bootMs: this.#atMs,
    });
    for (const [group, master] of this.#masters)
      if (!this.#runs(master) && this.#replicas(group).includes(name) && !this.#fixed.has(group))
        this.#masters.set(group, name);
  }

  emptyStore(name: string): void {
    this.#processes.get(name)!.logEnd = 0;
  }

  /** The next snapshot, 5 s after the previous one. */
  poll(): Snapshot {
    const atMs = (this.#atMs += 5000);
    for (const [group, name] of this.#masters) {
      const master = this.#processes.get(name)!;
      if (master.runs && !master.isFrozen && (master.takesWrites || this.lateWrites.delete(group)))
        master.logEnd += 5000;
      for (const replica of this.#inSync(group)) if (master.runs) this.#processes.get(replica)!.logEnd = master.logEnd;
    }
    const { servers } = this.#runbook;
    const addressOf = (name: string) => servers.find((server) => server.name === name)!.address;
    const common = ({ name, role, address }: ServerIdentity): ServerSnapshot => {
      const { runs, release } = this.#processes.get(name)!;
      const unreachable = runs ? (this.unreachable.get(name) ?? null) : this.whenStopped;
      return {
        name,
        role,
        address,
        unreachable,
        release: this.withoutRelease.has(name) ? null : release,
        settings: null,
      };
    };
    const brokers = servers.flatMap((server): BrokerSnapshot[] => {
      if (server.group === null) return [];
      const process = this.#processes.get(server.name)!;
      const isMaster = this.#masters.get(server.group) === server.name;
      const settings = new Map([
        ['brokerPermission', process.takesWrites ? '6' : '4'],
        ['enableControllerMode', String(!this.#fixed.has(server.group))],
        ['slaveReadEnable', String(!this.refusingReads.has(server.name))],
        ['brokerId', isMaster ? '0' : '1'],
        ...Object.entries({ ...this.settings.get(server.name), ...process.read }),
        ...(process.isFrozen ? [['brokerRole', 'SLAVE'] as const] : []),
      ]);
      const observed = common(server);
      const logEnd = nextLogEnd(
        this.#reported.get(server.name) ?? null,
        isResponding(observed) ? process.logEnd : null,
        atMs,
      );
      this.#reported.set(server.name, logEnd);
      const identity = { cluster: 'c', brokerName: server.group, brokerId: null };
      const runtime = isResponding(observed) ? (this.runtime.get(server.name) ?? null) : null;
      return [{ ...observed, ...noBrokerState, ...identity, settings, runtime, logEnd, bootMs: process.bootMs }];
    });
    const listed = new Map<string, BrokerData>();
    const records = new Map<string, ReplicasInfo>();
    for (const [brokerName, master] of this.#masters) {
      const running = this.#replicas(brokerName).filter(
        (replica) => this.#runs(replica) && !this.unregistered.has(replica),
      );
      const brokerAddrs = new Map(running.map((replica, i) => [replica === master ? 0 : i + 1, addressOf(replica)]));
      listed.set(brokerName, { cluster: 'c', brokerName, brokerAddrs, enableActingMaster: false, zoneName: null });
      if (this.#fixed.has(brokerName)) continue;
      const inSyncReplicas = this.#inSync(brokerName).map((replica) => ({
        brokerName,
        brokerId: 1,
        brokerAddress: addressOf(replica),
        alive: true,
      }));
      const masterAddress = this.#runs(master) ? addressOf(master) : null;
      records.set(brokerName, { ...recordOf(0).get('broker-a')!, masterAddress, inSyncReplicas });
    }
    const ofRole = (role: string) => servers.filter((server) => server.role === role).map(common);
    const namesrvs = ofRole('namesrv').map((namesrv) =>
      Object.assign(namesrv, { groups: isResponding(namesrv) ? listed : null }),
    );
    const leader = ofRole('controller').find(isResponding)?.address ?? null;
    const controllers = ofRole('controller').map((controller) => {
      const metadata = {
        ...controllerAt(0).metadata!,
        controllerLeaderAddress: leader,
        isLeader: controller.address === leader,
      };
      return Object.assign(controller, { metadata: isResponding(controller) ? metadata : null });
    });
    // A runbook with no steps for NameServers does not list them, so add one.
    const listing = namesrvs.length > 0 ? namesrvs : [namesrvWith([], { groups: listed })];
    return {
      atMs,
      namesrvs: listing,
      controllers,
      brokers,
      records: leader === null && controllers.length > 0 ? null : records,
      unchecked: [],
    };
  }

  #runs(name: string): boolean {
    return this.#processes.get(name)!.runs;
  }

  #running(role: string): string[] {
    return this.#runbook.servers
      .filter((server) => server.role === role && this.#runs(server.name))
      .map(({ name }) => name);
  }

  #replicas(group: string): string[] {
    return this.#runbook.servers.filter((server) => server.group === group).map(({ name }) => name);
  }

  #inSync(group: string): string[] {
    return this.#replicas(group).filter((name) => this.#runs(name) && !this.behind.has(name));
  }
}
