// A model of Apache RocketMQ in virtual time. It uses none of the code of `follow`, and never sees `steps.json`.
import assert from 'node:assert/strict';
import { lt } from 'semver';
import type { PlanAction } from '../../../../lab/upgrade/action.ts';
import { copyOf, emptyStore, ModelServer } from './server.fixture.ts';
import type { SimulatedSite } from './sites.fixture.ts';

export const tickMs = 10_000;

/** What the controllers know about a group. They keep it after the brokers have left controller mode. */
export interface GroupRecord {
  master: ModelServer | null;
  masterEpoch: number;
  inSync: Set<ModelServer>;
  readonly known: Set<ModelServer>;
}

const copyOfRecords = (records: ReadonlyMap<string, GroupRecord>) =>
  new Map(
    Array.from(records, ([group, groupRecord]) => [
      group,
      { ...groupRecord, inSync: new Set(groupRecord.inSync), known: new Set(groupRecord.known) },
    ]),
  );

export class ModelCluster {
  readonly servers: readonly ModelServer[];
  readonly groups: ReadonlyMap<string, readonly ModelServer[]>;
  /** The acknowledged messages, with their groups. */
  readonly acknowledged = new Map<number, string>();
  readonly consumed = new Set<number>();
  records = new Map<string, GroupRecord>();
  leader: ModelServer | null = null;
  /** The controllers run, but cannot reach each other. */
  isLeaderless = false;
  hasTraffic = true;
  tick = 0;
  /** The number of delayed messages that each master holds, and that are not due. */
  pendingDelayed = 0;
  readonly #site: SimulatedSite;
  #keptRecords = new Map<string, GroupRecord>();
  #isRecordDeleted = false;
  #lastId = 0;

  constructor(site: SimulatedSite) {
    const { members, plan, from, to } = site;
    this.#site = site;
    this.servers = members.map(
      (member) => new ModelServer(member, plan.start[member.role] === 'from' && !member.joins ? from : to),
    );
    this.groups = Map.groupBy(
      this.servers.filter(({ group }) => group !== null),
      ({ group }) => group!,
    );
    for (const [i, server] of this.servers.entries()) if (!members[i]!.joins) server.start(0);
    this.advance(8);
  }

  server(name: string): ModelServer {
    return this.servers.find((server) => server.name === name)!;
  }

  /** Whether a server has finished starting. */
  isUp({ process }: ModelServer): boolean {
    return process !== null && this.tick > process.bootTick + 1;
  }

  /** Whether the controllers receive a broker's heartbeats. */
  isAlive(broker: ModelServer): boolean {
    return this.isUp(broker) && broker.process!.isRegistered;
  }

  mastersOf(group: string): ModelServer[] {
    return this.groups.get(group)!.filter((broker) => this.isUp(broker) && broker.process!.role === 'master');
  }

  /** Whether more than half of the controllers are among these servers. */
  hasQuorum(among: readonly ModelServer[]): boolean {
    const hosts = among.filter((server) => server.process !== null && server.hostsController);
    const all = new Set(this.servers.flatMap(({ controllerAddress }) => controllerAddress ?? [])).size;
    const peersOf = ({ process }: ModelServer) => process!.settings.get('controllerDLegerPeers') ?? '{peers}';
    return hosts.some(
      (host) => hosts.length * 2 > (peersOf(host) === '{peers}' ? all : peersOf(host).split(';').length),
    );
  }

  /** Does on one server what a step of a plan, or its rollback, says. */
  apply({ verb, of }: PlanAction, server: ModelServer): void {
    switch (verb) {
      case 'start':
        return this.start(server);
      case 'stop':
        // A last delayed message falls due after `follow` has read the offset, and no slave receives it.
        if (this.#hasDelayedMessages && this.isUp(server)) this.#deliverDelayed(server);
        server.process = null;
        return;
      case 'upgrade':
        server.installed = this.#site[of];
        return;
      case 'set':
        for (const [key, value] of Object.entries(of)) server.file.set(key, String(value));
        return;
      case 'unset':
      case 'restore':
        for (const key of of)
          if (verb === 'restore' && server.givenFile.has(key)) server.file.set(key, server.givenFile.get(key)!);
          else server.file.delete(key);
        return;
      case 'forbid writes':
      case 'allow writes':
        return server.setPermission(verb === 'allow writes' ? '6' : '4', this.tick);
      case 'suspend writes':
        return server.setPermission('4', this.tick, false);
      case 'elect':
        return this.#elect(server);
      case 'set leftovers aside':
        assert.notEqual(server.process?.mode, 'elected', `${server.name} still needs its epochs`);
        server.store.epochStart = null;
        return;
      case 'forget group':
        return void this.records.delete(server.group!);
      case 'freeze':
        return server.setRole('SLAVE');
      case 'unfreeze':
        return server.setRole(server.givenFile.get('brokerRole') ?? 'ASYNC_MASTER');
      case 'set backup aside':
      case 'wait':
      case 'check':
      case 'add accounts':
      case 'copy accounts':
        return;
      default:
        return this.#applyToStore({ verb, of } as PlanAction, server);
    }
  }

  start(server: ModelServer): void {
    const isHost = server.role === 'controller' || server.file.get('enableControllerInNamesrv') === 'true';
    const hasItsPort = (other: ModelServer) =>
      other.process !== null && other.hostsController && other.controllerAddress === server.controllerAddress;
    if (!isHost || !this.servers.some(hasItsPort)) server.start(this.tick);
  }

  /** Appends a message that no producer has sent, as a delayed message that falls due. */
  appendOwnMessage(group: string): void {
    for (const master of this.mastersOf(group)) this.#deliverDelayed(master);
  }

  advance(ticks = 1): void {
    for (let i = 0; i < ticks; i++) {
      this.tick++;
      this.#electController();
      for (const [group, replicas] of this.groups) {
        this.#electInDledger(replicas);
        if (this.leader !== null) this.#runController(group, replicas);
        for (const master of this.mastersOf(group)) this.#serve(master, replicas);
      }
    }
  }

  /** Whether to simulate delayed messages that keep falling due. Only a plan with a `freeze` step can handle them. */
  get #hasDelayedMessages(): boolean {
    return this.hasTraffic && this.#site.script.some(({ action }) => action.verb === 'freeze');
  }

  #deliverDelayed(server: ModelServer): void {
    const { process, store } = server;
    if (process?.role !== 'master' || server.isFrozen) return;
    store.log.push(++this.#lastId);
    server.hasRunUnswitched ||=
      this.#hasDelayedMessages && process.mode === 'fixed' && process.release === this.#site.to;
  }

  #applyToStore({ verb, of }: PlanAction, server: ModelServer): void {
    const { store } = server;
    if (server.role !== 'broker') {
      if (verb === 'keep') this.#keptRecords = copyOfRecords(this.records);
      if (verb === 'copy') this.records = copyOfRecords(this.#keptRecords);
      if (verb !== 'keep') this.#isRecordDeleted = verb === 'clear';
    } else if (verb === 'keep') server.backup = copyOf(store);
    else if (verb === 'clear') server.store = { ...emptyStore(), isDledger: server.process?.mode === 'dledger' };
    else if (verb === 'delete') store.epochStart = of.includes('epochFileCheckpoint') ? null : store.epochStart;
    else if (verb === 'convert' || verb === 'unconvert') this.#convert(server, verb === 'unconvert');
    else if (verb === 'seed') server.store = copyOf(this.groups.get(server.group!)![0]!.store);
    else if (verb !== 'copy') throw new Error(`The model does not know the verb "${verb}".`);
    else if (of.from === 'kept') server.store = copyOf(server.backup ?? store);
    else if (of.only?.some((part) => part.startsWith('commitlog')) ?? true)
      server.store = copyOf(this.groups.get(server.group!)![0]!.store);
  }

  /** The converter refuses a store that is in use, and gives every member the longest log of its group. */
  #convert(server: ModelServer, isDledger: boolean): void {
    if (server.process !== null || server.store.isDledger === isDledger) return;
    const logs = this.groups.get(server.group!)!.map(({ store }) => store.log);
    server.store = { log: [...logs.reduce((a, b) => (b.length > a.length ? b : a))], isDledger, epochStart: null };
  }

  #electController(): void {
    const hosts = this.servers.filter((server) => this.isUp(server) && server.hostsController);
    // Running controllers have their records in memory.
    if (this.#isRecordDeleted && hosts.length === 0) {
      this.records = new Map();
      this.#isRecordDeleted = false;
    }
    if (this.isLeaderless || !this.hasQuorum(hosts)) this.leader = null;
    // The loss of a leader is noticed in one tick, and the next one is elected in another.
    else if (this.leader === null) this.leader = hosts.at(-1)!;
    else if (!hosts.includes(this.leader)) this.leader = null;
  }

  #electInDledger(replicas: readonly ModelServer[]): void {
    const members = replicas.filter((replica) => this.isUp(replica) && replica.process!.mode === 'dledger');
    const longest = members.reduce((a, b) => (b.store.log.length > a.store.log.length ? b : a), members[0]!);
    const leader = members.find(({ process }) => process!.role === 'master') ?? longest;
    for (const member of members)
      member.process!.role = member === leader && members.length * 2 > replicas.length ? 'master' : 'slave';
  }

  /** ReplicasInfoManager and DefaultElectPolicy, without unclean elections. */
  #runController(group: string, replicas: readonly ModelServer[]): void {
    const usesOldProtocol = ({ process }: ModelServer) => lt(process!.release, '5.1.1');
    for (const broker of replicas) {
      const { process } = broker;
      if (process?.mode !== 'elected' || process.isRegistered || !this.isUp(broker)) continue;
      if (usesOldProtocol(broker) !== usesOldProtocol(this.leader!)) continue;
      if (!this.records.has(group))
        this.records.set(group, { master: null, masterEpoch: 0, inSync: new Set([broker]), known: new Set() });
      this.records.get(group)!.known.add(broker);
      process.isRegistered = true;
    }
    const record = this.records.get(group);
    if (record === undefined) return;
    if (record.master !== null && !this.isAlive(record.master)) record.master = null;
    else if (record.master === null) {
      const candidate = [...record.inSync].find((member) => this.isAlive(member));
      if (candidate !== undefined) this.#elect(candidate);
    } else {
      const { process, store } = record.master;
      const isInSync = (server: ModelServer) =>
        server.process?.source === process && server.store.log.length === store.log.length;
      record.inSync = new Set([record.master, ...replicas.filter(isInSync)]);
    }
    if (record.master === null) return;
    record.master.store.epochStart ??= record.master.store.log.length;
    for (const broker of record.known)
      if (this.isAlive(broker)) broker.process!.role = broker === record.master ? 'master' : 'slave';
  }

  #elect(broker: ModelServer): void {
    const record = this.records.get(broker.group!)!;
    assert.ok(record.inSync.has(broker), `${broker.name} cannot be elected`);
    record.master = broker;
    record.inSync = new Set([broker]);
    record.masterEpoch++;
    broker.process!.source = null;
  }

  #serve(master: ModelServer, replicas: readonly ModelServer[]): void {
    const { process, store, group } = master;
    for (const id of store.log.slice(-3)) this.consumed.add(id);
    const slaves = replicas.filter((replica) => replica !== master && this.#connect(replica, master));
    const inSync = process!.mode === 'elected' ? [...(this.records.get(group!)?.inSync ?? [])] : [];
    const hasEnough = inSync.length === 0 || inSync.length >= Number(process!.settings.get('minInSyncReplicas') ?? 1);
    if (
      this.hasTraffic &&
      hasEnough &&
      !master.isFrozen &&
      (master.isWritable || this.tick <= process!.writtenUntilTick)
    ) {
      store.log.push(++this.#lastId);
      // With allAckInSyncStateSet, a send fails while a member of the SyncStateSet is down.
      if (inSync.every((replica) => replica === master || slaves.includes(replica)))
        this.acknowledged.set(this.#lastId, group!);
    }
    if (this.#hasDelayedMessages && !master.isWritable) this.#deliverDelayed(master);
    for (const { store: slaveStore } of slaves) slaveStore.log.push(...store.log.slice(slaveStore.log.length));
  }

  /** The handshake of replication. Returns whether the slave copies from the master. */
  #connect(slave: ModelServer, master: ModelServer): boolean {
    const { process, store } = slave;
    if (process?.role !== 'slave' || process.mode !== master.process!.mode || this.tick <= process.bootTick + 3)
      return false;
    if (process.source === master.process) return true;
    const { log, epochStart } = master.store;
    if (process.mode === 'dledger' || (process.mode === 'elected' && store.epochStart !== null)) {
      const differs = store.log.findIndex((id, i) => id !== log[i]);
      if (differs !== -1) store.log.length = differs;
    }
    // AutoSwitchHAConnection finds no epoch for an offset before its first one.
    const isBeforeEpochs = process.mode === 'elected' && store.epochStart === null && store.log.length < epochStart!;
    if ((isBeforeEpochs && store.log.length > 0) || store.log.length > log.length) return false;
    if (process.mode === 'elected') store.epochStart = epochStart;
    process.source = master.process;
    return true;
  }
}
