import { MASTER_ID } from '../remoting/bodies/broker-data.ts';
import type { TopicRouteData } from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';

export interface MessageQueue {
  readonly topic: string;
  readonly brokerName: string;
  readonly queueId: number;
}

const Perm = { READ: 4, WRITE: 2 } as const;

/** Returns the queues that a producer may send to, in route order: those that are writable and have a master. */
export function writableQueues(topic: string, route: TopicRouteData): MessageQueue[] {
  return route.queueDatas.flatMap((data) =>
    (data.perm & Perm.WRITE) !== 0 && brokerAddressInRoute(route, data.brokerName, MASTER_ID) !== null
      ? queuesOf(topic, data.brokerName, data.writeQueueNums)
      : [],
  );
}

/** Returns the queues that a consumer may read, whether or not the route lists their master. */
export function readableQueues(topic: string, route: TopicRouteData): MessageQueue[] {
  return route.queueDatas.flatMap((data) =>
    (data.perm & Perm.READ) === 0 ? [] : queuesOf(topic, data.brokerName, data.readQueueNums),
  );
}

export function brokerAddressInRoute(route: TopicRouteData, brokerName: string, brokerId: number): string | null {
  const set = route.brokerDatas.find((data) => data.brokerName === brokerName);
  return set?.brokerAddrs.get(brokerId) ?? null;
}

function queuesOf(topic: string, brokerName: string, count: number): MessageQueue[] {
  return Array.from({ length: count }, (_, queueId) => ({ topic, brokerName, queueId }));
}
