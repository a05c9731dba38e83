import type { MessageQueue } from '../../clients/queue-locks.ts';

/** A queue allocation strategy: returns the queues of the client at `index`. Queues and clients are sorted. */
type Strategy = (queues: readonly MessageQueue[], clients: number, index: number) => readonly MessageQueue[];

const strategies: Readonly<Record<string, Strategy>> = {
  // Give each client a contiguous range of equal size. If queues remain, the first clients get one more each.
  AVG: (queues, clients, index) => {
    const size = Math.floor(queues.length / clients);
    const larger = queues.length % clients;
    const start = index * size + Math.min(index, larger);
    return queues.slice(start, start + size + (index < larger ? 1 : 0));
  },
  AVG_BY_CIRCLE: (queues, clients, index) => queues.filter((_, i) => i % clients === index),
};

export interface AllocationRequest {
  readonly strategyName: string;
  readonly clientId: string;
  /** The sorted ids of the group's online clients. */
  readonly clients: readonly string[];
}

/** Returns a client's queues, or null for an unknown strategy. An offline client gets none. */
export function allocateQueues(
  queues: readonly MessageQueue[],
  sharing: AllocationRequest,
): readonly MessageQueue[] | null {
  const strategy = Object.hasOwn(strategies, sharing.strategyName) ? strategies[sharing.strategyName]! : null;
  if (strategy === null) return null;
  const index = sharing.clients.indexOf(sharing.clientId);
  return index === -1 ? [] : strategy(queues, sharing.clients.length, index);
}

/**
 * Returns the queues that a POP client reads. Queue id -1 means any queue of that broker.
 * @param popShareQueueNum the number of other clients whose queues this client also reads; 0 or less means all
 */
export function allocateForPop(
  queues: readonly MessageQueue[],
  sharing: AllocationRequest,
  popShareQueueNum: number,
): readonly MessageQueue[] | null {
  const { clients, clientId } = sharing;
  const allocated = allocateQueues(queues, sharing);
  if (allocated === null) return null;
  if (popShareQueueNum <= 0 || popShareQueueNum >= clients.length - 1) {
    const brokers = new Map(queues.map((queue) => [queue.brokerName, { ...queue, queueId: -1 }]));
    return [...brokers.values()];
  }
  const index = clients.indexOf(clientId);
  if (index === -1) return [];
  // With more clients than queues, each client gets one queue, shared with others.
  if (clients.length > queues.length) return [queues[index % queues.length]!];
  const sharers = Array.from({ length: popShareQueueNum + 1 }, (_, i) => clients[(index + i) % clients.length]!);
  return sharers.flatMap((sharer) => allocateQueues(queues, { ...sharing, clientId: sharer }) ?? []);
}
