import type { BrokerData } from '../../../../../reference-impl/remoting/bodies/broker-data.ts';
import {
  type BrokerSnapshot,
  type ControllerSnapshot,
  nextLogEnd,
  noBrokerState,
  type ReplicasInfo,
  type ServerSnapshot,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import type { UnreachableReason } from '../../../../model/cluster/unreachable.ts';
import { type GroupRecord, type ModelCluster, tickMs } from './cluster.fixture.ts';
import type { ModelServer } from './server.fixture.ts';

const messageBytes = 170;

/**
 * Takes snapshots of the model as `ClusterReader` does. Like that, it knows only what it has seen since it was created.
 */
export class ModelReader {
  readonly #cluster: ModelCluster;
  readonly #named: ReadonlySet<string>;
  readonly #previous = new Map<ModelServer, BrokerSnapshot>();

  /** @param named the servers in the runbook */
  constructor(cluster: ModelCluster, named: readonly string[]) {
    this.#cluster = cluster;
    this.#named = new Set(named);
  }

  poll(): Snapshot {
    const { servers, tick, leader, records } = this.#cluster;
    const namesrvs = servers
      .filter(({ role }) => role === 'namesrv')
      .map((server) => {
        const common = this.#common(server);
        return Object.assign(common, { groups: common.unreachable === null ? this.#listedBy(server) : null });
      });
    const hasRecords = leader !== null && this.#failure(leader) === null;
    return {
      atMs: tick * tickMs,
      namesrvs,
      controllers: this.#controllers(),
      brokers: servers.filter(({ role }) => role === 'broker').map((server) => this.#broker(server)),
      records: hasRecords
        ? new Map(Array.from(records, ([group, groupRecord]) => [group, this.#record(group, groupRecord)]))
        : null,
      unchecked: [],
    };
  }

  #failure(server: ModelServer | undefined): UnreachableReason | null {
    if (server?.cutOff) return server.cutOff;
    if (server?.process == null) return { kind: 'stopped' };
    return this.#cluster.isUp(server) ? null : { kind: 'timeout' };
  }

  #common(server: ModelServer): ServerSnapshot {
    const { name, role, address, process } = server;
    const unreachable = this.#failure(server);
    return {
      name,
      role,
      address,
      unreachable,
      release: unreachable === null ? process!.release : null,
      settings: null,
    };
  }

  /** A broker registers every 30 s, and only once it has a role. */
  #listedBy(namesrv: ModelServer): Map<string, BrokerData> {
    const cluster = this.#cluster;
    const listed = new Map<string, BrokerData>();
    for (const [brokerName, replicas] of cluster.tick > namesrv.process!.bootTick + 3 ? cluster.groups : []) {
      const brokerAddrs = new Map<number, string>();
      for (const [i, broker] of replicas.entries())
        if (cluster.isUp(broker) && broker.process!.role !== null)
          brokerAddrs.set(broker.process!.role === 'master' ? 0 : i + 1, broker.address);
      if (brokerAddrs.size > 0)
        listed.set(brokerName, {
          cluster: 'production',
          brokerName,
          brokerAddrs,
          enableActingMaster: false,
          zoneName: null,
        });
    }
    return listed;
  }

  /** Whatever process has a controller's port answers at its address. Apache's controllers report no release. */
  #controllers(): ControllerSnapshot[] {
    const { servers, leader } = this.#cluster;
    const byAddress = Map.groupBy(
      servers.filter(({ controllerAddress }) => controllerAddress !== null),
      ({ controllerAddress }) => controllerAddress!,
    );
    const addressOf = (server: ModelServer) =>
      byAddress.get(server.controllerAddress!)!.find(({ role }) => role === 'controller')?.address ??
      server.controllerAddress!;
    return Array.from(byAddress.values(), (hosts) => {
      const embedded = hosts.find(({ role }) => role === 'controller');
      const host = hosts.find((host) => host.process !== null && host.hostsController);
      const address = addressOf(hosts[0]!);
      const unreachable = this.#failure(host ?? embedded);
      const led = { controllerLeaderId: leader?.name ?? null, controllerLeaderAddress: leader && addressOf(leader) };
      const metadata = unreachable === null ? { group: 'ctl', ...led, isLeader: host === leader, peers: [] } : null;
      const name = embedded !== undefined && this.#named.has(embedded.name) ? embedded.name : address;
      return { name, role: 'controller', address, unreachable, release: null, settings: null, metadata };
    });
  }

  #broker(server: ModelServer): BrokerSnapshot {
    const common = this.#common(server);
    const previous = this.#previous.get(server);
    const process = common.unreachable === null ? server.process : null;
    const offset = process && server.store.log.length * messageBytes;
    const settings = process && new Map(process.settings);
    if (process?.mode === 'elected') settings!.set('brokerId', process.role === 'master' ? '0' : '1');
    const broker = {
      ...noBrokerState,
      ...common,
      cluster: 'production',
      brokerName: server.group!,
      brokerId: process?.role ? Number(process.role === 'slave') : null,
      settings: settings ?? previous?.settings ?? null,
      logEnd: nextLogEnd(previous?.logEnd ?? null, offset, this.#cluster.tick * tickMs),
      pending: process && { delayed: this.#cluster.pendingDelayed, transactions: 0, timers: 0 },
      bootMs: process ? process.bootTick * tickMs : (previous?.bootMs ?? null),
    };
    this.#previous.set(server, broker);
    return broker;
  }

  #record(brokerName: string, { master, masterEpoch, inSync, known }: GroupRecord): ReplicasInfo {
    const idOf = (broker: ModelServer) => [...known].indexOf(broker) + 1;
    const identity = (broker: ModelServer) => {
      return {
        brokerName,
        brokerId: idOf(broker),
        brokerAddress: broker.address,
        alive: this.#cluster.isAlive(broker),
      };
    };
    return {
      masterBrokerId: master && idOf(master),
      masterAddress: master?.address ?? null,
      masterEpoch,
      syncStateSetEpoch: 1,
      inSyncReplicas: Array.from(inSync, identity),
      notInSyncReplicas: [...known].filter((broker) => !inSync.has(broker)).map(identity),
    };
  }
}
