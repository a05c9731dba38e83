import type { BrokerEpochs } from '../../../reference-impl/client/broker-calls.ts';
import type { ControllerMetadata, ReplicasInfoResponse } from '../../../reference-impl/client/controller-calls.ts';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import type { ClusterInfo } from '../../../reference-impl/remoting/commands/namesrv/get-broker-cluster-info.ts';
import type { TopicRouteData } from '../../../reference-impl/remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { NotYet } from '../../base/errors.ts';
import type { SnapshotSource } from '../../model/cluster/conditions/conditions.ts';
import { type NamesrvGroupListing, listingOf, newestRecords } from '../../model/cluster/groups.ts';
import type { Snapshot } from '../../model/cluster/snapshot.ts';
import type { MasterObservation } from '../judge/history/ledger.ts';
import type { Role } from '../settings/role.ts';
import type { ObservedCluster, ObservedServer } from './observed.ts';
import { Poller, type PollerOptions } from './poller.ts';
import { takeSnapshot } from './take-snapshot.ts';
import type { TimedEvent, RouteEvent } from '../judge/history/events.ts';
import { masterObservations } from '../judge/history/master-terms.ts';

export type NamesrvGroupView = Omit<NamesrvGroupListing, 'brokers'>;

export interface NamesrvRegistry extends ClusterInfo {
  readonly namesrv: ObservedServer;
  readonly topics: readonly string[];
}

export interface ControllerView {
  readonly member: string;
  readonly metadata: ControllerMetadata;
}

/**
 * The state and the history of a lab cluster. Each asynchronous method answers from requests that were sent after it
 * was called.
 */
export class Observer implements AsyncDisposable {
  readonly #observed: ObservedCluster;
  readonly #poller: Poller;

  constructor(observed: ObservedCluster, client: PollerOptions) {
    this.#observed = observed;
    this.#poller = new Poller(observed, client);
  }

  /** The admin client, for requests that go directly to a server and do not depend on the NameServer. */
  get operator(): Operator {
    return this.#poller.operator;
  }

  /**
   * The name of the controller that was last seen leading. The history does not show this, because it omits a record
   * that the same controller has returned before.
   */
  get lastLeader(): string | null {
    return this.#poller.lastLeader;
  }

  /** All events that the lab has observed or caused so far, in order. */
  get history(): readonly TimedEvent[] {
    return this.#observed.timeline.events;
  }

  watch(): void {
    this.#poller.watch();
  }

  /** Returns every broker of a group, including those that are not running. */
  members(group: string): ObservedServer[] {
    return this.#observed.servers().filter((server) => server.group === group);
  }

  running(role: Role): ObservedServer[] {
    return this.#observed.servers().filter((server) => server.role === role && this.#observed.pidOf(server) !== null);
  }

  /**
   * Reads the given sources from the servers and returns them as a snapshot.
   * @param topics the topics whose routes are fetched if `sources` includes `routes`
   */
  async snapshot(sources: readonly SnapshotSource[], topics: readonly string[] = []): Promise<Snapshot> {
    return await takeSnapshot(this.#observed, this.#poller, sources, topics);
  }

  /** The group as listed by each running NameServer. Throws if none is running. */
  async listings(group: string): Promise<NamesrvGroupView[]> {
    return await this.#eachNamesrv(async (namesrv) =>
      listingOf(namesrv.address, (await this.#poller.clusterInfo(namesrv)).brokerAddrTable.get(group)?.brokerAddrs),
    );
  }

  /** The cluster information and topics of each running NameServer. Throws if none is running. */
  async registries(): Promise<NamesrvRegistry[]> {
    return await this.#eachNamesrv(async (namesrv) => {
      const [info, topics] = await Promise.all([this.#poller.clusterInfo(namesrv), this.#poller.topics(namesrv)]);
      return { ...info, namesrv, topics };
    });
  }

  /**
   * Returns the group's entry in the route of `topic`, from each running NameServer. The entry is empty if there is no
   * route.
   */
  async routes(topic: string, group: string): Promise<NamesrvGroupView[]> {
    return await this.#eachNamesrv(async (namesrv) => {
      const route = await this.#poller.routeIfKnown(namesrv, topic);
      return listingOf(namesrv.address, route?.brokerDatas.find(({ brokerName }) => brokerName === group)?.brokerAddrs);
    });
  }

  async routesOf(topic: string): Promise<TopicRouteData[]> {
    return await this.#eachNamesrv((namesrv) => this.#poller.route(namesrv, topic));
  }

  /** The group's master according to the first NameServer. Throws `NotYet` if that lists no known replica as master. */
  async master(group: string): Promise<ObservedServer> {
    const [view] = await this.listings(group);
    const master = this.members(group).find(({ address }) => address === view!.master);
    if (master === undefined)
      throw new NotYet(
        `No replica of ${group} is master: the NameServer ${view!.namesrv} lists ${view!.master ?? 'none'}.`,
      );
    return master;
  }

  /** Polls all servers once, to bring the history up to date. Failed requests are ignored. */
  async pollAll(): Promise<void> {
    await this.#poller.pollAll();
  }

  observations(group: string): MasterObservation[] {
    return masterObservations(this.history, group);
  }

  lastListed(group: string): string | null {
    const listing = this.history.findLast(
      (event): event is TimedEvent<RouteEvent> => event.kind === 'route' && event.group === group,
    );
    return listing?.master ?? null;
  }

  /**
   * The leading controller's record of a group, or undefined if it has none. Throws `NotYet` if there is no leader. If
   * two controllers claim to lead, the newer record wins.
   */
  async record(group: string): Promise<ReplicasInfoResponse | undefined> {
    const controllers = this.running('controller');
    if (controllers.length === 0) throw new NotYet('No controller is running.');
    const answers = await Promise.allSettled(controllers.map((controller) => this.#poller.records(controller)));
    const records = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
    if (records.length === 0) {
      const [refused] = answers;
      throw new NotYet('The controllers have no leader.', {
        cause: refused!.status === 'rejected' ? refused!.reason : null,
      });
    }
    return newestRecords(records)?.get(group);
  }

  async controllers(): Promise<ControllerView[]> {
    const view = async (server: ObservedServer) => ({
      member: server.name,
      metadata: await this.#poller.metadata(server),
    });
    return await Promise.all(this.running('controller').map(view));
  }

  async epochs(name: string): Promise<BrokerEpochs> {
    const server = this.#observed.servers().find((server) => server.name === name)!;
    return await this.#poller.epochs(server);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#poller[Symbol.asyncDispose]();
  }

  async #eachNamesrv<T>(request: (namesrv: ObservedServer) => Promise<T>): Promise<T[]> {
    const running = this.running('namesrv');
    if (running.length === 0) {
      this.#observed.assertNoUnexpectedExit?.();
      throw new NotYet('No NameServer is running.');
    }
    return await Promise.all(running.map(request));
  }
}
