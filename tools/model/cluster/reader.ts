import { createConfigCalls } from '../../../reference-impl/client/config-calls.ts';
import { createControllerCalls } from '../../../reference-impl/client/controller-calls.ts';
import { createNamesrvCalls } from '../../../reference-impl/client/namesrv-calls.ts';
import { SetupError } from '../../base/errors.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import { withoutAliases } from './aliases.ts';
import { BrokerReader, type PollDetail, type ListedBroker } from './broker-reader.ts';
import { groupsOf, newestRecords } from './groups.ts';
import type { ReadOnlyClient } from './read-only-client.ts';
import { ServerAddressSet, invalidAddressesIn } from './same-server.ts';
import { ServerPoll } from './server-poll.ts';
import type { ServerRole } from './server.ts';
import {
  type BrokerSnapshot,
  type ControllerSnapshot,
  emptySnapshot,
  runsInControllerMode,
  isSettingEnabled,
  type NamesrvSnapshot,
  isResponding,
  type Snapshot,
} from './snapshot.ts';
import { unreachableText } from './unreachable.ts';

export interface ReaderOptions {
  readonly client: ReadOnlyClient;
  readonly namesrvAddrs: readonly string[];
  /** Controllers to poll even if no broker names them yet. */
  readonly controllerAddrs?: readonly string[];
  /** Brokers to poll even if no NameServer lists them. */
  readonly brokers?: readonly Pick<ListedBroker, 'address' | 'brokerName'>[];
  /**
   * Groups to ask the controllers about even if no NameServer lists them: a broker registers only once its group has a
   * master.
   */
  readonly groups?: readonly string[];
  readonly detail: PollDetail;
  /** Called with a line for the user before a server is contacted for the first time. */
  readonly announce: (line: string) => void;
}

const plurals = { namesrv: 'NameServers', controller: 'controllers', broker: 'brokers' };

/**
 * Discovers a running cluster from some of its NameServers, and takes snapshots of it with read-only requests. Unless
 * the detail is
 * `full`, servers stay in the snapshots after the cluster has stopped listing them. Polls must not overlap.
 */
export class ClusterReader {
  readonly #options: ReaderOptions;
  readonly #announced = new Set<string>();
  /** Alias addresses of NameServers. Each NameServer is polled under one address only. */
  readonly #aliases = new Set<string>();
  #brokerReaders = new Map<string, BrokerReader>();
  #previous = emptySnapshot;
  /** The state of each server in the current poll, by role and address. */
  readonly #polls = new Map<string, ServerPoll>();

  constructor(options: ReaderOptions) {
    this.#options = options;
  }

  async poll(): Promise<Snapshot> {
    const atMs = Date.now();
    this.#polls.clear();
    const found = new ServerAddressSet();
    const { namesrvs, brokers: listed } = await this.#discover(found);
    const remembered = this.#previous.brokers.map(({ address, cluster, brokerName }) => ({
      address,
      cluster,
      brokerName,
      brokerId: null,
    }));
    const named = (this.#options.brokers ?? []).map(({ address, brokerName }) => ({
      address,
      cluster: '',
      brokerName,
      brokerId: null,
    }));
    const unlisted = await this.#readBrokers([...remembered, ...named], found);
    const known = [...listed, ...unlisted];
    const controllers = await this.#readControllers(known);
    const records = await this.#readRecords(controllers, known);
    const recorded = await this.#readBrokers(recordedBrokers(records, known), found);
    const current = [...listed, ...unlisted.filter((broker) => !isReplaced(broker, listed, records)), ...recorded];
    const partial = { atMs, namesrvs, controllers, brokers: current, records, unchecked: [] };
    const brokers = await this.#readStates(partial);
    const polls = [...namesrvs, ...controllers, ...brokers].map(({ role, address }) => this.#pollOf(role, address));
    const snapshot = { ...partial, brokers, unchecked: polls.flatMap(({ unchecked }) => unchecked) };
    this.#brokerReaders = new Map(brokers.map(({ address }) => [address, this.#readerOf(address)]));
    if (this.#options.detail !== 'full') this.#previous = snapshot;
    return snapshot;
  }

  /**
   * Discovers NameServers and brokers in turn until no new ones appear: NameServers list brokers, and the brokers'
   * settings name more NameServers.
   */
  async #discover(found: ServerAddressSet): Promise<{ namesrvs: NamesrvSnapshot[]; brokers: BrokerSnapshot[] }> {
    const polled = [] as NamesrvSnapshot[];
    const brokers = [] as BrokerSnapshot[];
    const seen = new ServerAddressSet();
    const unseen = (addresses: readonly string[]) =>
      seen.add(addresses.filter((address) => !this.#aliases.has(address)));
    let next = await unseen([...this.#previous.namesrvs.map(({ address }) => address), ...this.#options.namesrvAddrs]);
    while (next.length > 0) {
      this.#admit('namesrv', next);
      const namesrvs = await Promise.all(next.map((address) => this.#readNamesrv(address)));
      const more = await this.#readBrokers(namesrvs.flatMap(listedBrokers), found);
      polled.push(...namesrvs);
      brokers.push(...more);
      next = await unseen(addressesIn(more, 'namesrvAddr'));
    }
    const namesrvs = withoutAliases(polled, new Set(addressesIn(brokers, 'namesrvAddr')));
    if (this.#options.detail !== 'full')
      for (const server of polled) if (!namesrvs.includes(server)) this.#aliases.add(server.address);
    return { namesrvs, brokers };
  }

  async #readNamesrv(address: string): Promise<NamesrvSnapshot> {
    const poll = this.#pollOf('namesrv', address);
    const calls = createNamesrvCalls(this.#options.client.remoting, [address]);
    const groups = (await poll.request('its brokers', () => calls.clusterInfo()))?.brokerAddrTable ?? null;
    const settings = await this.#readSettings(poll);
    const invalid = invalidAddressesIn(groups);
    if (invalid !== null) poll.skip('some of its brokers', invalid);
    return { ...poll.server, settings, groups };
  }

  async #readBrokers(candidates: readonly ListedBroker[], found: ServerAddressSet): Promise<BrokerSnapshot[]> {
    const fresh = new Set(await found.add(candidates.map(({ address }) => address)));
    this.#admit('broker', [...fresh]);
    const brokers = candidates.filter(({ address }) => fresh.delete(address));
    return await Promise.all(
      brokers.map((broker) =>
        this.#readerOf(broker.address).readSettings(this.#pollOf('broker', broker.address), broker),
      ),
    );
  }

  async #readControllers(brokers: readonly BrokerSnapshot[]): Promise<ControllerSnapshot[]> {
    const controllers: ControllerSnapshot[] = [];
    const seen = new ServerAddressSet();
    const calls = createControllerCalls(this.#options.client.remoting);
    const read = async (address: string): Promise<ControllerSnapshot> => {
      const poll = this.#pollOf('controller', address);
      const metadata = await poll.request('its leader', () => calls.controllerMetadata(address));
      const settings = await this.#readSettings(poll);
      return { ...poll.server, settings, metadata };
    };
    let next = await seen.add([
      ...this.#previous.controllers.map(({ address }) => address),
      ...addressesIn(brokers.filter(runsInControllerMode), 'controllerAddr'),
      ...(this.#options.controllerAddrs ?? []),
    ]);
    while (next.length > 0) {
      this.#admit('controller', next);
      const more = await Promise.all(next.map(read));
      controllers.push(...more);
      next = await seen.add(more.flatMap(peersOf));
    }
    return controllers;
  }

  /**
   * Reads the group records from every controller that is a leader. Several clusters under one NameServer can each have
   * their own leader.
   */
  async #readRecords(
    controllers: readonly ControllerSnapshot[],
    brokers: readonly BrokerSnapshot[],
  ): Promise<Snapshot['records']> {
    const names = [...new Set([...brokers.map(({ brokerName }) => brokerName), ...(this.#options.groups ?? [])])];
    const calls = createControllerCalls(this.#options.client.remoting);
    const responses = await Promise.all(
      controllers
        .filter(({ metadata }) => metadata?.isLeader)
        .map(({ address }) =>
          this.#pollOf('controller', address).request('its SyncStateSets', () => calls.ownSyncStateSet(address, names)),
        ),
    );
    return newestRecords(responses.filter((records) => records !== null));
  }

  /**
   * Reads the state of every broker. Each master is read before its slaves, so that messages stored in between do not
   * count as lag.
   */
  async #readStates(partial: Snapshot): Promise<BrokerSnapshot[]> {
    const read = (broker: BrokerSnapshot, isMaster: boolean) =>
      this.#readerOf(broker.address).readState(this.#pollOf('broker', broker.address), broker, isMaster, partial.atMs);
    const groups = Array.from(groupsOf(partial), async ({ master, replicas }) => [
      ...(master === undefined ? [] : [await read(master, true)]),
      ...(await Promise.all(replicas.filter((replica) => replica !== master).map((replica) => read(replica, false)))),
    ]);
    return (await Promise.all(groups)).flat();
  }

  async #readSettings(poll: ServerPoll): Promise<ReadonlyMap<string, string> | null> {
    const { client, detail } = this.#options;
    // A `progress` poll still reads a controller's settings, because its type decides whether its peers can be polled.
    if (detail === 'status' || (detail === 'progress' && poll.role === 'namesrv')) return null;
    return await poll.request('its settings', () => createConfigCalls(client.remoting).config(poll.role, poll.address));
  }

  #pollOf(role: ServerRole, address: string): ServerPoll {
    const poll = this.#polls.get(`${role} ${address}`) ?? new ServerPoll(this.#options.client, role, address);
    this.#polls.set(`${role} ${address}`, poll);
    return poll;
  }

  #readerOf(address: string): BrokerReader {
    const reader = this.#brokerReaders.get(address) ?? new BrokerReader(this.#options.client, this.#options.detail);
    this.#brokerReaders.set(address, reader);
    return reader;
  }

  #admit(role: ServerRole, addresses: readonly string[]): void {
    const fresh = addresses.filter((address) => !this.#announced.has(`${role} ${address}`));
    if (fresh.length > 0) this.#options.announce(`Querying ${plurals[role]}: ${fresh.join(', ')}.`);
    for (const address of fresh) this.#announced.add(`${role} ${address}`);
    this.#options.client.admit(fresh);
  }
}

export function assertBrokerListAvailable({ namesrvs, unchecked }: Snapshot): void {
  if (namesrvs.some(({ groups }) => groups !== null)) return;
  const reasons = namesrvs.map(({ address, unreachable }) => {
    if (unreachable !== null) return `${address} ${unreachableText(unreachable)}`;
    const reason = unchecked.find(({ subject }) => subject === address)!.reason.replace(/\.$/, '');
    return reason.includes(address) ? reason : `${address}: ${reason}`;
  });
  const problem = namesrvs.some(isResponding) ? 'lists its brokers' : 'answers';
  throw new SetupError(toPrintableLine(`No NameServer ${problem}: ${reasons.join('; ')}.`));
}

/** Whether an unlisted broker has restarted at another address, as pods do. */
function isReplaced(broker: BrokerSnapshot, listed: readonly BrokerSnapshot[], records: Snapshot['records']): boolean {
  const record = records?.get(broker.brokerName);
  // Controllers keep dead replicas on record too, so an address missing from the record was replaced.
  if (runsInControllerMode(broker))
    return (
      record !== undefined &&
      ![...record.inSyncReplicas, ...record.notInSyncReplicas].some(
        (replica) => replica.brokerAddress === broker.address,
      )
    );
  const key = isSettingEnabled(broker, 'enableDLegerCommitLog') ? 'dLegerSelfId' : 'brokerId';
  const id = broker.settings?.get(key);
  return (
    id !== undefined &&
    !isResponding(broker) &&
    listed.some(
      (other) =>
        other.brokerName === broker.brokerName && !runsInControllerMode(other) && other.settings?.get(key) === id,
    )
  );
}

function listedBrokers({ groups }: NamesrvSnapshot): ListedBroker[] {
  return [...(groups ?? [])].flatMap(([brokerName, { cluster, brokerAddrs }]) =>
    Array.from(brokerAddrs, ([brokerId, address]) => ({ cluster, brokerName, brokerId, address })),
  );
}

function recordedBrokers(records: Snapshot['records'], known: readonly BrokerSnapshot[]): ListedBroker[] {
  const clusters = new Map(known.map(({ brokerName, cluster }) => [brokerName, cluster]));
  return [...(records ?? [])].flatMap(([brokerName, { inSyncReplicas, notInSyncReplicas }]) =>
    [...inSyncReplicas, ...notInSyncReplicas].map(({ brokerAddress: address }) => {
      return { cluster: clusters.get(brokerName) ?? '', brokerName, brokerId: null, address };
    }),
  );
}

/** The addresses of a controller's peers. Empty for jRaft, which reports Raft ports that accept no client requests. */
function peersOf({ metadata, settings }: ControllerSnapshot): string[] {
  if (settings?.get('controllerType') === 'jRaft') return [];
  return metadata?.peers.map((peer) => peer.slice(peer.indexOf(':') + 1)) ?? [];
}

function addressesIn(brokers: readonly BrokerSnapshot[], key: string): string[] {
  return brokers.flatMap(({ settings }) => settings?.get(key)?.split(';') ?? []).map((address) => address.trim());
}
