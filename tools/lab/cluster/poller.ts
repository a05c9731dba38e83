import { setTimeout as delay } from 'node:timers/promises';
import { directAddressBook } from '../../../reference-impl/base/address.ts';
import type { BrokerEpochs } from '../../../reference-impl/client/broker-calls.ts';
import type { ControllerMetadata, ReplicasInfoResponse } from '../../../reference-impl/client/controller-calls.ts';
import { type BaseClientOptions, createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import { refusalCode } from '../../../reference-impl/client/refused.ts';
import { MASTER_ID } from '../../../reference-impl/remoting/bodies/broker-data.ts';
import { ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import type { ClusterInfo } from '../../../reference-impl/remoting/commands/namesrv/get-broker-cluster-info.ts';
import type { TopicRouteData } from '../../../reference-impl/remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { starvationMonitor } from '../../base/waiting/starvation.ts';
import { listingOf } from '../../model/cluster/groups.ts';
import { clientOptionsForAccount } from '../access/account.ts';
import { MasterClaims } from './master-claims.ts';
import type { ObservedCluster, ObservedServer } from './observed.ts';
import { SharedRequest } from './shared-request.ts';
import { readStoredLogEnd } from './stored-log-end.ts';
import type { TimelineEvent } from '../judge/history/events.ts';

export type PollerOptions = Omit<BaseClientOptions, 'namesrvAddrs' | 'addressBook'>;

/** Every server is polled at least this often, so that the history includes changes that no step waits for. */
const pollMs = 250;
/** An upper bound on the time that a broker takes to switch roles. */
const roleSwitchMs = 5_000;
/** The average rate at which the poller may read each broker's log files, so that a long log is read less often. */
const logBytesPerMs = 8_000;

/**
 * Sends the observer's requests, over connections that faults never cut, and records changes in their responses in the
 * timeline.
 */
export class Poller implements AsyncDisposable {
  readonly #observed: ObservedCluster;
  readonly #client: Omit<BaseClientOptions, 'namesrvAddrs'>;
  readonly #operators = new Map<string, Operator>();
  readonly #requests = new Map<string, SharedRequest<unknown>>();
  /** The last recorded event of each server and group, as JSON. */
  readonly #last = new Map<string, string>();
  readonly #claims = new MasterClaims(() => roleSwitchMs * starvationMonitor.stretch());
  /**
   * The name of the master that a controller recorded at each address, including addresses that a broker has since
   * left.
   */
  readonly #mastersByAddress = new Map<string, string>();
  /** When the stored log of each broker may be read again. */
  readonly #nextReadMs = new Map<string, number>();
  readonly #stop = new AbortController();
  #watching: Promise<void> | null = null;
  /** The controller that last returned the records, which only a leader does. */
  lastLeader: string | null = null;

  constructor(observed: ObservedCluster, client: PollerOptions) {
    this.#observed = observed;
    const { addressBook = directAddressBook, account = null, tls } = observed;
    this.#client = { ...client, addressBook, tls, ...clientOptionsForAccount(account) };
  }

  /** Asks any of the NameServers that the cluster has now. It may have had none when the poller was created. */
  get operator(): Operator {
    return this.#operatorAt(...this.#observed.servers().filter(({ role }) => role === 'namesrv'));
  }

  watch(): void {
    this.#watching ??= this.#watch();
  }

  async pollAll(): Promise<void> {
    await Promise.allSettled(this.#observed.servers().map((server) => this.#poll(server)));
  }

  async clusterInfo(namesrv: ObservedServer): Promise<ClusterInfo> {
    const info = await this.#request(namesrv, 'cluster', () => this.#operatorAt(namesrv).clusterInfo());
    for (const group of this.#groups()) {
      const { master, slaves } = listingOf(namesrv.address, info.brokerAddrTable.get(group)?.brokerAddrs);
      const names = slaves.map((slave) => this.#nameOf(group, slave)).sort();
      this.#record(namesrv, {
        kind: 'route',
        namesrv: namesrv.name,
        group,
        master: this.#nameOf(group, master),
        slaves: names,
      });
    }
    return info;
  }

  async metadata(controller: ObservedServer): Promise<ControllerMetadata> {
    return await this.#request(controller, 'leader', () => this.operator.controllerMetadata(controller.address));
  }

  async topics(namesrv: ObservedServer): Promise<readonly string[]> {
    return await this.#request(namesrv, 'topics', () => this.#operatorAt(namesrv).topicList());
  }

  async route(namesrv: ObservedServer, topic: string): Promise<TopicRouteData> {
    return await this.#request(namesrv, `route of ${topic}`, () => this.#operatorAt(namesrv).topicRoute(topic));
  }

  async routeIfKnown(namesrv: ObservedServer, topic: string): Promise<TopicRouteData | undefined> {
    return await this.route(namesrv, topic).catch((thrown: unknown) => {
      if (refusalCode(thrown) === ResponseCode.TOPIC_NOT_EXIST) return undefined;
      throw thrown;
    });
  }

  async records(controller: ObservedServer): Promise<ReadonlyMap<string, ReplicasInfoResponse>> {
    const groups = this.#groups();
    const records = await this.#request(controller, 'record', () =>
      this.operator.ownSyncStateSet(controller.address, groups),
    );
    this.lastLeader = controller.name;
    for (const [group, record] of records) {
      const { masterAddress, masterEpoch, syncStateSetEpoch, inSyncReplicas, notInSyncReplicas } = record;
      const inSync = inSyncReplicas.map(({ brokerAddress }) => this.#nameOf(group, brokerAddress)).sort();
      const master = masterAddress ? this.#masterName(group, masterAddress) : null;
      const all = [...inSyncReplicas, ...notInSyncReplicas].sort((a, b) => a.brokerId - b.brokerId);
      const ids = Object.fromEntries(
        all.map(({ brokerId, brokerAddress }) => [this.#nameOf(group, brokerAddress), brokerId]),
      );
      this.#record(controller, {
        kind: 'record',
        controller: controller.name,
        group,
        master,
        masterEpoch,
        syncStateSetEpoch,
        inSync,
        ids,
      });
    }
    return records;
  }

  async epochs(broker: ObservedServer): Promise<BrokerEpochs> {
    const askedMs = Date.now();
    const epochs = await this.#request(broker, 'epochs', () => this.operator.brokerEpoch(broker.address));
    this.#recordLogEnd(broker, epochs, askedMs);
    const epoch = epochs.epochList.at(-1)?.epoch ?? 0;
    const isMaster = epochs.brokerId === MASTER_ID;
    const pid = this.#observed.pidOf(broker);
    if (this.#claims.isClaim({ broker: broker.name, pid, isMaster, epoch, atMs: Date.now() }))
      this.#record(broker, { kind: 'claim', broker: broker.name, group: broker.group!, masterEpoch: epoch });
    return epochs;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await Promise.all(Array.from(this.#operators.values(), (operator) => operator.close()));
    await this.#watching;
  }

  async #watch(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      const begunMs = performance.now();
      // A frozen server must not delay the next poll of the others.
      await Promise.race([
        this.pollAll(),
        delay(pollMs, undefined, { signal: this.#stop.signal }).catch(() => undefined),
      ]);
      const leftMs = begunMs + pollMs - performance.now();
      if (leftMs > 0) await delay(leftMs, undefined, { signal: this.#stop.signal }).catch(() => undefined);
    }
  }

  async #poll(server: ObservedServer): Promise<void> {
    if (this.#observed.pidOf(server) === null) return;
    if (server.role === 'namesrv') await this.clusterInfo(server);
    if (server.role === 'controller') await this.records(server);
    if (server.role === 'broker' && server.elected) await this.epochs(server);
    if (server.role === 'broker' && !server.elected) this.#recordStoredLogEnd(server);
  }

  #recordStoredLogEnd(broker: ObservedServer): void {
    const { name, group } = broker;
    const { timeline } = this.#observed;
    const askedMs = Date.now();
    const settings = this.#observed.settingsOf?.(broker);
    const isDue = askedMs >= (this.#nextReadMs.get(name) ?? 0) && !this.#stop.signal.aborted;
    if (!isDue || settings === undefined || timeline.noteLogEnd === undefined) return;
    const stored = readStoredLogEnd(settings);
    this.#nextReadMs.set(name, askedMs + (stored?.bytesRead ?? Infinity) / logBytesPerMs);
    if (stored !== null)
      timeline.noteLogEnd({ askedMs, broker: name, group: group!, endOffset: stored.endOffset, epochs: stored.epochs });
  }

  /** Adds the event to the history if it differs from this server's previous one. */
  #record(server: ObservedServer, event: TimelineEvent & { readonly group: string }): void {
    const key = `${server.name} ${event.group}`;
    const text = JSON.stringify(event);
    if (this.#stop.signal.aborted || this.#last.get(key) === text) return;
    this.#last.set(key, text);
    this.#observed.timeline.note(event);
  }

  #recordLogEnd({ name, group }: ObservedServer, { maxOffset, epochList }: BrokerEpochs, askedMs: number): void {
    if (this.#stop.signal.aborted) return;
    const sample = { askedMs, broker: name, group: group!, endOffset: maxOffset, epochs: epochList };
    this.#observed.timeline.noteLogEnd?.(sample);
  }

  #request<T>(server: ObservedServer, what: string, send: () => Promise<T>): Promise<T> {
    const key = `${server.name} ${server.address} ${what}`;
    const request = (this.#requests.get(key) as SharedRequest<T> | undefined) ?? new SharedRequest(send);
    this.#requests.set(key, request);
    return request.response();
  }

  #operatorAt(...namesrvs: readonly ObservedServer[]): Operator {
    const namesrvAddrs = namesrvs.map(({ address }) => address);
    const key = namesrvAddrs.join(';');
    const operator = this.#operators.get(key) ?? createOperator({ ...this.#client, namesrvAddrs });
    this.#operators.set(key, operator);
    return operator;
  }

  #groups(): string[] {
    return [...new Set(this.#observed.servers().flatMap(({ group }) => group ?? []))];
  }

  /**
   * Returns the name of the master at an address, even if the broker has since moved. A master that moves keeps its
   * epoch, and the controllers keep its old address until it registers again.
   */
  #masterName(group: string, address: string): string {
    const name = this.#nameOf(group, address);
    if (name !== address) this.#mastersByAddress.set(address, name);
    return this.#mastersByAddress.get(address) ?? address;
  }

  /** The name of the broker at an address. An unknown address is returned unchanged. */
  #nameOf<A extends string | null>(group: string, address: A): A | string {
    return (
      this.#observed.servers().find((server) => server.group === group && server.address === address)?.name ?? address
    );
  }
}
