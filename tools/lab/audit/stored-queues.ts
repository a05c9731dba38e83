import { logStartsMayDiffer } from '../assertions/replication/log-files.ts';
import { type Violation, violationsFromRows } from '../judge/history/ledger.ts';
import type { Trial } from '../trial/trial.ts';

interface StoredQueue {
  readonly topic: string;
  readonly queueId: number;
  readonly begin: number;
  readonly end: number;
  /** False if the master's topic table lacks the queue. Its store may still have the messages. */
  readonly isListed: boolean;
}

/** The offset range of each queue, keyed by `topic/queueId`. */
export type QueueOffsetRanges = ReadonlyMap<string, StoredQueue>;

/**
 * Returns the offset range of every queue of the master, including system queues and the queues listed in `earlier`.
 * Returns an empty map if the replicas' logs may start at different offsets.
 */
export async function queuesOfMaster(trial: Trial, earlier: QueueOffsetRanges = new Map()): Promise<QueueOffsetRanges> {
  const { operator } = trial;
  const { address } = await trial.listedMaster();
  const queues = new Map<string, StoredQueue>();
  if (logStartsMayDiffer(trial)) return queues;
  for (const topic of Object.keys(await operator.topicConfigs(address)))
    for (const { queue, minOffset: begin, maxOffset: end } of await operator.topicStats(address, topic))
      queues.set(`${topic}/${queue.queueId}`, { topic, queueId: queue.queueId, begin, end, isListed: true });
  for (const [name, { topic, queueId, end: earlierEnd }] of earlier) {
    if (queues.has(name) || earlierEnd === 0) continue;
    const begin = await operator.minOffset(address, topic, queueId);
    const end = await operator.maxOffset(address, topic, queueId);
    queues.set(name, { topic, queueId, begin, end, isListed: false });
  }
  return queues;
}

/**
 * Returns violations for queues whose offset range has shrunk, and separately for queues that consumers cannot reach
 * because their topic is gone or has fewer queues.
 */
export function damagedQueueViolations(before: QueueOffsetRanges, now: QueueOffsetRanges, since: string): Violation[] {
  const shorter = [...before].flatMap(([queue, had]) => {
    const { begin = 0, end = 0 } = now.get(queue) ?? {};
    const row = { queue, before: { begin: had.begin, end: had.end }, now: { begin, end } };
    return end < had.end || begin > had.begin ? [row] : [];
  });
  const unlisted = [...now].flatMap(([queue, { isListed }]) => (isListed ? [] : [{ queue }]));
  return [
    ...violationsFromRows('stored-queues', shorter, `queues lack messages ${since} that they had before`, {
      keys: shorter.map(({ queue }) => queue),
    }),
    ...violationsFromRows('replica-topics', unlisted, `queues are missing from the master's topics ${since}`),
  ];
}
