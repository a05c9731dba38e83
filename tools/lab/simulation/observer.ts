import { isDeepStrictEqual } from 'node:util';
import { RequestCode, ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import type { RecordEvent, RouteEvent } from '../judge/history/events.ts';
import type { SimulatedCluster } from './cluster.ts';
import { addressAt, clusterName, groupName, type SimulatedServer } from './layout.ts';
import { tickMs } from './simulation.ts';

/** A report that is older than this says nothing about the present. */
const freshMs = 1_500;
const routePeriodMs = 3 * tickMs;

interface Route {
  readonly brokerDatas: readonly { readonly brokerAddrs: Readonly<Record<string, string>> }[];
}

/** Polls the controllers and the NameServer, and adds each change to the timeline. */
export class Observer {
  record: RecordEvent | undefined;
  route: RouteEvent | undefined;
  readonly #cluster: SimulatedCluster;
  readonly #seenMs = { record: 0, route: 0 };
  readonly #inFlight = new Set<number>();
  #lastMaster: string | undefined;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    const { simulation, namesrv } = cluster;
    simulation.everyTick(() => {
      const hasLeader = simulation.nowMs - this.#seenMs.record <= tickMs;
      for (const one of hasLeader ? [this.leader!] : cluster.controllers)
        this.#poll(one, one.peerPort!, () => this.#readRecord(one));
      if (simulation.nowMs % routePeriodMs === 0) this.#poll(namesrv, namesrv.port, () => this.#readRoute());
    });
  }

  /** The latest master, even if it has failed. */
  get master(): SimulatedServer | undefined {
    return this.#cluster.named(this.#lastMaster);
  }

  get leader(): SimulatedServer | undefined {
    return this.#cluster.named(this.record?.controller);
  }

  /** What the group lacks to be healthy, or undefined. */
  get lacks(): 'process' | 'controller' | 'master' | 'route' | 'sync-state-set' | undefined {
    const [cluster, { record, route }] = [this.#cluster, this];
    const isStale = (seenMs: number) => cluster.simulation.nowMs - seenMs > freshMs;
    if (cluster.servers.some((server) => cluster.stateOf(server) !== 'serving')) return 'process';
    if (cluster.layout.roles === 'elected' && isStale(this.#seenMs.record)) return 'controller';
    if (!(record ?? route)?.master) return 'master';
    if (record && cluster.electable.some(({ name }) => !record.inSync.includes(name))) return 'sync-state-set';
    return isStale(this.#seenMs.route) || route?.master !== this.#lastMaster ? 'route' : undefined;
  }

  /** Returns whether the controllers agreed. */
  async elect(server: SimulatedServer): Promise<boolean> {
    const [{ simulation }, { leader }] = [this.#cluster, this];
    if (leader === undefined) return false;
    this.#cluster.note({ kind: 'request', operator: 'electMaster', group: groupName });
    const fields = {
      clusterName,
      brokerName: groupName,
      designateElect: true,
      brokerId: this.#ids[server.name]!,
      invokeTime: simulation.nowMs,
    };
    const { code } = await simulation.request(addressAt(leader.peerPort!), RequestCode.CONTROLLER_ELECT_MASTER, fields);
    if (code === ResponseCode.SUCCESS) await this.#readRecord(leader, true);
    return code === ResponseCode.SUCCESS;
  }

  /** The replicas register one after another, and get their ids in that order. */
  get #ids(): Record<string, number> {
    return Object.fromEntries(this.#cluster.replicas.map(({ name }, i) => [name, i + 1]));
  }

  #poll(server: SimulatedServer, port: number, read: () => Promise<void>): void {
    if (this.#inFlight.has(port) || !this.#cluster.isUp(server)) return;
    this.#inFlight.add(port);
    this.#cluster.simulation.background(read().then(() => this.#inFlight.delete(port)));
  }

  async #readRecord({ name, peerPort }: SimulatedServer, isUrgent = false): Promise<void> {
    const { simulation, replicas } = this.#cluster;
    const { code, fields, body, atMs } = await simulation.request(
      addressAt(peerPort!),
      RequestCode.CONTROLLER_GET_REPLICA_INFO,
      { brokerName: groupName },
      { isUrgent },
    );
    if (code !== ResponseCode.SUCCESS) return;
    const { syncStateSet, syncStateSetEpoch } = JSON.parse(body.toString()) as {
      syncStateSet: number[];
      syncStateSetEpoch: number;
    };
    const nameOf = (id: number) => replicas[id - 1]?.name ?? `broker ${id}`;
    const record: RecordEvent = {
      kind: 'record',
      controller: name,
      group: groupName,
      master: fields.masterBrokerId === undefined ? null : nameOf(Number(fields.masterBrokerId)),
      masterEpoch: Number(fields.masterEpoch),
      syncStateSetEpoch,
      inSync: syncStateSet.map(nameOf).sort(),
      ids: this.#ids,
    };
    if (!isDeepStrictEqual(record, this.record)) this.#cluster.note(record, atMs);
    [this.record, this.#seenMs.record, this.#lastMaster] = [record, atMs, record.master ?? this.#lastMaster];
  }

  async #readRoute(): Promise<void> {
    const { simulation, replicas, namesrv, layout } = this.#cluster;
    // Every broker has a topic with the name of its group.
    const fields = { topic: groupName, acceptStandardJsonOnly: true };
    const { code, body, atMs } = await simulation.request(
      addressAt(namesrv.port),
      RequestCode.GET_ROUTEINFO_BY_TOPIC,
      fields,
      { isUrgent: false },
    );
    if (code === undefined) return;
    const listed =
      code === ResponseCode.SUCCESS ? (JSON.parse(body.toString()) as Route).brokerDatas[0]?.brokerAddrs : {};
    const { 0: master, ...slaves } = listed ?? {};
    const nameOf = (address: string) => replicas.find(({ port }) => addressAt(port) === address)!.name;
    const route: RouteEvent = {
      kind: 'route',
      namesrv: namesrv.name,
      group: groupName,
      master: master === undefined ? null : nameOf(master),
      slaves: Object.values(slaves).map(nameOf).sort(),
    };
    if (!isDeepStrictEqual(route, this.route)) this.#cluster.note(route, atMs);
    [this.route, this.#seenMs.route] = [route, atMs];
    if (layout.roles !== 'elected') this.#lastMaster = route.master ?? this.#lastMaster;
  }
}
