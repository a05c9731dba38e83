import { javaHashOrder } from '../base/java-order.ts';
import type { TopicList } from '../remoting/bodies/topic-list.ts';
import type { QueueData } from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { deleteQueueData, Perm, type RouteTable, setQueueData } from './route-table.ts';

/** The bits of `topicSysFlag`. */
const UNIT = 1;
const UNIT_SUB = 2;

export function allTopics(table: RouteTable): TopicList {
  return { brokerAddr: null, topicList: [...table.topicQueueTable.keys()] };
}

export function topicsByCluster(table: RouteTable, cluster: string | null): TopicList {
  const names = cluster === null ? [] : [...(table.clusterAddrTable.get(cluster) ?? [])];
  const topics = [...table.topicQueueTable].filter(([, queues]) => names.some((name) => queues.has(name)));
  return { brokerAddr: null, topicList: topics.map(([topic]) => topic) };
}

/**
 * Lists the cluster and broker names, which brokers also register as topics, along with the address of an arbitrary
 * broker.
 */
export function systemTopics(table: RouteTable): TopicList {
  const topicList = new Set<string>();
  for (const [cluster, names] of table.clusterAddrTable) for (const name of [cluster, ...names]) topicList.add(name);
  const set = [...table.brokerAddrTable.values()].find(({ brokerAddrs }) => brokerAddrs.size > 0);
  return { brokerAddr: set?.brokerAddrs.values().next().value ?? null, topicList: [...topicList] };
}

/** The kinds of unit topics that request codes 311, 312 and 313 list. */
export type UnitTopicKind = 'unit' | 'unit-sub' | 'unit-sub but not unit';

/** Lists the topics of the given kind, based on the flags of each topic's first broker in route order. */
export function unitTopics(table: RouteTable, kind: UnitTopicKind): TopicList {
  const topics = [...table.topicQueueTable].filter(([, queues]) => {
    const [first = ''] = javaHashOrder(queues.keys());
    const flag = queues.get(first)?.topicSysFlag ?? 0;
    if (kind === 'unit') return (flag & UNIT) !== 0;
    return (flag & UNIT_SUB) !== 0 && (kind === 'unit-sub' || (flag & UNIT) === 0);
  });
  return { brokerAddr: null, topicList: topics.map(([topic]) => topic) };
}

/** Deletes a topic from one cluster, or from all clusters if `clusterName` is empty. */
export function deleteTopic(table: RouteTable, topic: string, clusterName: string | null): void {
  if (clusterName === null || clusterName === '') table.topicQueueTable.delete(topic);
  else for (const name of table.clusterAddrTable.get(clusterName) ?? []) deleteQueueData(table, topic, name);
}

/**
 * Handles REGISTER_TOPIC_IN_NAMESRV (217). The queue data is applied up to the first entry that names an unregistered
 * broker. If there is such an entry and the topic is new, the topic is not added at all.
 */
export function registerTopic(table: RouteTable, topic: string, queueDatas: readonly QueueData[]): void {
  const isKnown = ({ brokerName }: QueueData) => table.brokerAddrTable.has(brokerName);
  const unknownAt = queueDatas.findIndex((data) => !isKnown(data));
  const isNewTopic = !table.topicQueueTable.has(topic);
  if (unknownAt >= 0 && isNewTopic) return;
  const taken = unknownAt < 0 ? queueDatas : queueDatas.slice(0, unknownAt);
  for (const data of taken) setQueueData(table, topic, data);
}

/**
 * Clears the write bit on all topics of a broker (request 205), or sets them to read and write (327). Returns the
 * number of topics.
 */
export function changeWritePermission(table: RouteTable, brokerName: string, writable: boolean): number {
  let count = 0;
  for (const queues of table.topicQueueTable.values()) {
    const data = queues.get(brokerName);
    if (data === undefined) continue;
    queues.set(brokerName, { ...data, perm: writable ? Perm.READ | Perm.WRITE : data.perm & ~Perm.WRITE });
    count++;
  }
  return count;
}
