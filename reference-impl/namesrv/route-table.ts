import type { Release } from '../base/release.ts';
import type { DataVersion } from '../remoting/bodies/data-version.ts';
import type { TopicQueueMappingInfo } from '../remoting/bodies/topic-queue-mapping-info.ts';
import type { QueueData } from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';

/**
 * A NameServer's in-memory state of brokers and topics (`RouteInfoManager`). The functions in this folder mutate it in
 * place, do no I/O and take the time as an argument. Responses must be encoded before the next mutation.
 */
export interface RouteTable {
  readonly release: Release;
  /** Queue data by topic and broker name. */
  readonly topicQueueTable: Map<string, Map<string, QueueData>>;
  /** Broker groups by broker name. Names are global across clusters. */
  readonly brokerAddrTable: Map<string, RoutedBrokerGroup>;
  /** Broker names by cluster. */
  readonly clusterAddrTable: Map<string, Set<string>>;
  /** The live brokers, keyed by `liveKey`. */
  readonly brokerLiveTable: Map<string, RoutedBroker>;
  /** The filter servers of each broker, keyed by `liveKey`. Current broker releases have no filter servers. */
  readonly filterServerTable: Map<string, readonly string[]>;
  /** Static topic mappings by topic and broker name. Release 5 only. */
  readonly topicQueueMappingInfoTable: Map<string, Map<string, TopicQueueMappingInfo>>;
}

/** One broker group: the mutable counterpart of `BrokerData`. */
export interface RoutedBrokerGroup {
  readonly cluster: string;
  readonly brokerName: string;
  readonly brokerAddrs: Map<number, string>;
  enableActingMaster: boolean;
  zoneName: string | null;
}

/** A registered broker, tied to the connection of its latest registration. */
export interface RoutedBroker {
  readonly clusterName: string;
  readonly brokerAddr: string;
  readonly haServerAddr: string | null;
  readonly dataVersion: DataVersion;
  readonly heartbeatTimeoutMs: number;
  readonly connectionId: number;
  lastUpdateMs: number;
}

/** The content of a NOTIFY_MIN_BROKER_ID_CHANGE (905) request, sent when a group's smallest broker id changes. */
export interface MinBrokerIdChange {
  readonly minBrokerId: number;
  readonly minBrokerAddr: string;
  readonly offlineBrokerAddr: string | null;
  readonly haBrokerAddr: string | null;
  /** Addresses of the brokers to notify. */
  readonly notify: readonly string[];
}

export const Perm = { WRITE: 2, READ: 4 } as const;

export function createRouteTable(release: Release): RouteTable {
  return {
    release,
    topicQueueTable: new Map(),
    brokerAddrTable: new Map(),
    clusterAddrTable: new Map(),
    brokerLiveTable: new Map(),
    filterServerTable: new Map(),
    topicQueueMappingInfoTable: new Map(),
  };
}

/** Returns the key that identifies a broker: its address in release 4.9, its cluster and address in release 5. */
export function liveKey(table: RouteTable, clusterName: string, brokerAddr: string): string {
  return table.release === 'old' ? brokerAddr : `${clusterName}\n${brokerAddr}`;
}

export function minBrokerId(set: RoutedBrokerGroup): number | undefined {
  return set.brokerAddrs.size === 0 ? undefined : Math.min(...set.brokerAddrs.keys());
}

export function setQueueData(table: RouteTable, topic: string, data: QueueData): void {
  const queues = table.topicQueueTable.get(topic);
  if (queues === undefined) table.topicQueueTable.set(topic, new Map([[data.brokerName, data]]));
  else queues.set(data.brokerName, data);
}

/** Removes a broker's queues from a topic, and the topic itself if no queues remain. */
export function deleteQueueData(table: RouteTable, topic: string, brokerName: string): void {
  const queues = table.topicQueueTable.get(topic);
  if (queues?.delete(brokerName) && queues.size === 0) table.topicQueueTable.delete(topic);
}

/** Refreshes a broker's heartbeat time, on BROKER_HEARTBEAT or QUERY_DATA_VERSION. */
export function refreshBrokerHeartbeat(
  table: RouteTable,
  clusterName: string,
  brokerAddr: string,
  nowMs: number,
): void {
  const live = table.brokerLiveTable.get(liveKey(table, clusterName, brokerAddr));
  if (live !== undefined) live.lastUpdateMs = nowMs;
}
