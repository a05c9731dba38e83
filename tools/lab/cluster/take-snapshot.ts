import { errorText } from '../../../reference-impl/base/errors.ts';
import type { SnapshotSource } from '../../model/cluster/conditions/conditions.ts';
import { newestRecords } from '../../model/cluster/groups.ts';
import {
  type BrokerSnapshot,
  noBrokerState,
  type ServerSnapshot,
  type Snapshot,
} from '../../model/cluster/snapshot.ts';
import type { UncheckedItem } from '../../model/cluster/unchecked.ts';
import type { ObservedCluster, ObservedServer } from './observed.ts';
import type { Poller } from './poller.ts';

/**
 * Builds a snapshot of the cluster, requesting only the data named in `sources`. Whether a server is running is known
 * from its process. A failed request is recorded in the snapshot's `unchecked` list.
 * @param topics the topics whose routes are fetched if `sources` includes `routes`
 */
export async function takeSnapshot(
  observed: ObservedCluster,
  poller: Poller,
  sources: readonly SnapshotSource[],
  topics: readonly string[],
): Promise<Snapshot> {
  const atMs = Date.now();
  const unchecked: UncheckedItem[] = [];
  const request = async <T>(
    server: ObservedServer,
    source: SnapshotSource,
    send: () => Promise<T>,
  ): Promise<T | null> => {
    if (!sources.includes(source) || observed.pidOf(server) === null) return null;
    return await send().catch((thrown: unknown) => {
      unchecked.push({ subject: server.address, what: `its ${source}`, reason: errorText(thrown) });
      return null;
    });
  };
  const routesOf = async (server: ObservedServer) =>
    new Map(await Promise.all(topics.map(async (topic) => [topic, await poller.routeIfKnown(server, topic)] as const)));
  const common = (server: ObservedServer): ServerSnapshot => {
    const { name, role, address } = server;
    const unreachable = observed.pidOf(server) === null ? ({ kind: 'stopped' } as const) : null;
    return { name, role, address, unreachable, release: null, settings: null };
  };
  const { namesrv = [], controller = [], broker = [] } = Object.groupBy(observed.servers(), ({ role }) => role);
  const [infos, routes, records, leaders] = await Promise.all([
    Promise.all(namesrv.map((server) => request(server, 'listings', () => poller.clusterInfo(server)))),
    Promise.all(namesrv.map((server) => request(server, 'routes', () => routesOf(server)))),
    Promise.all(controller.map((server) => request(server, 'records', () => poller.records(server)))),
    Promise.all(controller.map((server) => request(server, 'leaders', () => poller.metadata(server)))),
  ]);
  const brokers = broker.map((server): BrokerSnapshot => {
    const { elected, learner = false, group, address } = server;
    const listed = infos.find((info) => info !== null)?.brokerAddrTable.get(group!);
    const brokerId =
      [...(listed?.brokerAddrs ?? [])].find(([, listedAddress]) => listedAddress === address)?.[0] ?? null;
    const settings = new Map([
      ['enableControllerMode', String(elected)],
      ['asyncLearner', String(learner)],
    ]);
    return Object.assign(common(server), noBrokerState, {
      cluster: listed?.cluster ?? '',
      brokerName: group!,
      brokerId,
      settings,
    });
  });
  return {
    atMs,
    namesrvs: namesrv.map((server, i) =>
      Object.assign(
        common(server),
        { groups: infos[i]?.brokerAddrTable ?? null },
        sources.includes('routes') ? { routes: routes[i] } : {},
      ),
    ),
    controllers: controller.map((server, i) => Object.assign(common(server), { metadata: leaders[i] ?? null })),
    brokers,
    records: newestRecords(records.filter((record) => record !== null)),
    unchecked,
  };
}
