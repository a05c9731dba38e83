import { javaHashOrder } from '../base/java-order.ts';
import { type BrokerData, MASTER_ID } from '../remoting/bodies/broker-data.ts';
import type { QueueData, TopicRouteData } from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { type RoutedBrokerGroup, liveKey, minBrokerId, Perm, type RouteTable } from './route-table.ts';

/**
 * The prefix of the topics whose routes brokers use to see the real members of their group. No acting master is
 * substituted in those routes.
 */
const syncBrokerMemberPrefix = 'rmq_sys_SYNC_BROKER_MEMBER_';

/**
 * Builds a topic's route, or returns null if none of its brokers is known. A group without a master is listed with its
 * slaves. Source: `RouteInfoManager.pickupTopicRouteData` in 4.9.7 and 5.3.3.
 * @param supportActingMaster in release 5, if a read-only group has no master, list its slave with the smallest id as
 * the master
 */
export function buildTopicRoute(table: RouteTable, topic: string, supportActingMaster: boolean): TopicRouteData | null {
  const queues = table.topicQueueTable.get(topic);
  if (queues === undefined) return null;
  const names = javaHashOrder(queues.keys());
  const sets = names.map((name) => table.brokerAddrTable.get(name)).filter((set) => set !== undefined);
  if (sets.length === 0) return null;
  const acting = supportActingMaster && !topic.startsWith(syncBrokerMemberPrefix);
  const brokerDatas = sets.map((set) => (acting ? withActingMaster(set, queues.get(set.brokerName)!) : set));
  return {
    brokerDatas,
    queueDatas: names.map((name) => queues.get(name)!),
    filterServerTable: filterServers(table, sets),
    orderTopicConf: null,
    topicQueueMappingByBroker: table.topicQueueMappingInfoTable.get(topic) ?? null,
  };
}

function withActingMaster(set: RoutedBrokerGroup, queues: QueueData): BrokerData {
  const min = minBrokerId(set);
  const wanted = set.enableActingMaster && min !== undefined && min !== MASTER_ID && (queues.perm & Perm.WRITE) === 0;
  if (!wanted) return set;
  const others = [...set.brokerAddrs].filter(([id]) => id !== min);
  return { ...set, brokerAddrs: new Map([[MASTER_ID, set.brokerAddrs.get(min)!], ...others]) };
}

function filterServers(table: RouteTable, sets: readonly RoutedBrokerGroup[]): Map<string, readonly string[]> {
  const servers = new Map<string, readonly string[]>();
  if (table.filterServerTable.size === 0) return servers;
  for (const { cluster, brokerAddrs } of sets) {
    for (const addr of brokerAddrs.values()) {
      const list = table.filterServerTable.get(liveKey(table, cluster, addr));
      if (list !== undefined) servers.set(addr, list);
    }
  }
  return servers;
}

/**
 * Filters a route to the broker groups in the given zone. Groups without a master are also kept, because they must stay
 * readable. The result may be empty.
 */
export function filterByZone(route: TopicRouteData, zoneName: string): TopicRouteData {
  const kept = route.brokerDatas.filter(
    ({ brokerAddrs, zoneName: zone }) => !brokerAddrs.has(MASTER_ID) || zone?.toLowerCase() === zoneName.toLowerCase(),
  );
  const dropped = route.brokerDatas.filter((data) => !kept.includes(data));
  const addresses = new Set(dropped.flatMap(({ brokerAddrs }) => [...brokerAddrs.values()]));
  return {
    ...route,
    brokerDatas: kept,
    queueDatas: route.queueDatas.filter(({ brokerName }) => !dropped.some((data) => data.brokerName === brokerName)),
    filterServerTable: new Map([...route.filterServerTable].filter(([addr]) => !addresses.has(addr))),
  };
}
