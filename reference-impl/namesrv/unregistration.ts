import { MASTER_ID } from '../remoting/bodies/broker-data.ts';
import {
  type RoutedBrokerGroup,
  deleteQueueData,
  type RoutedBroker,
  liveKey,
  type MinBrokerIdChange,
  minBrokerId,
  Perm,
  type RouteTable,
} from './route-table.ts';

/**
 * Identifies a broker to unregister, because it requested that (104), its connection closed, or its heartbeat timed
 * out.
 */
export interface BrokerUnregistration {
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerAddr: string;
  readonly brokerId: number;
}

/**
 * Removes brokers from the table and returns the groups whose smallest id changed. An empty group is removed with its
 * queues. A group that lost its master keeps its topics, which become read-only if it has `enableActingMaster`. Source:
 * `RouteInfoManager.unregisterBroker` in 4.9.7 and 5.3.3.
 */
export function unregisterBrokers(table: RouteTable, leaving: readonly BrokerUnregistration[]): MinBrokerIdChange[] {
  const changes = new Map<string, MinBrokerIdChange>();
  const removed = new Set<string>();
  const reduced = new Set<RoutedBrokerGroup>();
  for (const broker of leaving) {
    const key = liveKey(table, broker.clusterName, broker.brokerAddr);
    table.brokerLiveTable.delete(key);
    table.filterServerTable.delete(key);
    const set = table.brokerAddrTable.get(broker.brokerName);
    if (set === undefined) continue;
    const wasMin = minBrokerId(set) === broker.brokerId;
    removeAddress(table, set, broker);
    if (set.brokerAddrs.size > 0) {
      reduced.add(set);
      if (wasMin && set.enableActingMaster) changes.set(set.brokerName, minIdChangeAfterLoss(set, broker.brokerAddr));
    } else {
      removeSet(table, set, broker.clusterName);
      removed.add(set.brokerName);
      reduced.delete(set);
      changes.delete(set.brokerName);
    }
  }
  cleanTopics(table, removed, reduced);
  return [...changes.values()];
}

export function brokersOfConnection(table: RouteTable, connectionId: number): RoutedBroker[] {
  return [...table.brokerLiveTable.values()].filter((live) => live.connectionId === connectionId);
}

export function expiredBrokers(table: RouteTable, nowMs: number): RoutedBroker[] {
  return [...table.brokerLiveTable.values()].filter((live) => live.lastUpdateMs + live.heartbeatTimeoutMs < nowMs);
}

/** Looks up the group and id of a live broker in order to unregister it. The name is empty if no group lists it. */
export function toBrokerUnregistration(
  table: RouteTable,
  { clusterName, brokerAddr }: RoutedBroker,
): BrokerUnregistration {
  for (const { cluster, brokerName, brokerAddrs } of table.brokerAddrTable.values()) {
    if (table.release === 'new' && cluster !== clusterName) continue;
    for (const [brokerId, addr] of brokerAddrs) {
      if (addr === brokerAddr) return { clusterName, brokerName, brokerAddr, brokerId };
    }
  }
  return { clusterName, brokerName: '', brokerAddr, brokerId: -1 };
}

/** Removes a broker from its group's address list: by broker id in release 4.9, and by address in release 5. */
function removeAddress(
  table: RouteTable,
  set: RoutedBrokerGroup,
  { brokerAddr, brokerId }: BrokerUnregistration,
): void {
  if (table.release === 'old') set.brokerAddrs.delete(brokerId);
  else for (const [id, addr] of set.brokerAddrs) if (addr === brokerAddr) set.brokerAddrs.delete(id);
}

function removeSet(table: RouteTable, { brokerName }: RoutedBrokerGroup, clusterName: string): void {
  table.brokerAddrTable.delete(brokerName);
  const names = table.clusterAddrTable.get(clusterName);
  if (names?.delete(brokerName) && names.size === 0) table.clusterAddrTable.delete(clusterName);
}

function cleanTopics(table: RouteTable, removed: ReadonlySet<string>, reduced: ReadonlySet<RoutedBrokerGroup>): void {
  const readOnly = [...reduced].filter((set) => set.enableActingMaster && !set.brokerAddrs.has(MASTER_ID));
  if (removed.size === 0 && readOnly.length === 0) return;
  for (const [topic, queues] of table.topicQueueTable) {
    for (const { brokerName } of readOnly) {
      const data = queues.get(brokerName);
      if (data !== undefined) queues.set(brokerName, { ...data, perm: data.perm & ~Perm.WRITE });
    }
    for (const brokerName of removed) deleteQueueData(table, topic, brokerName);
  }
}

/** Builds the notification that tells the remaining brokers which one went offline and which has the smallest id. */
function minIdChangeAfterLoss(set: RoutedBrokerGroup, offlineBrokerAddr: string): MinBrokerIdChange {
  const min = minBrokerId(set)!;
  return {
    minBrokerId: min,
    minBrokerAddr: set.brokerAddrs.get(min)!,
    offlineBrokerAddr,
    haBrokerAddr: null,
    notify: [...set.brokerAddrs.values()],
  };
}
