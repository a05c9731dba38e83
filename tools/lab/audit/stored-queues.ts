import { logStartsMayDiffer } from '../assertions/replication/log-files.ts';
import { type Violation, violationsFromRows } from '../judge/history/ledger.ts';
import type { Trial } from '../trial/trial.ts';
import { leavesOutCopiedTables } from '../assertions/metadata/copy-permission.ts';

interface StoredQueue {
  readonly topic: string;
  readonly queueId: number;
  readonly begin: number;
  readonly end: number;
  /** True if the master's topic table should have the queue, but lacks it. Its store may still have the messages. */
  readonly isMissing: boolean;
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
      queues.set(`${topic}/${queue.queueId}`, { topic, queueId: queue.queueId, begin, end, isMissing: false });
  const unlisted = [...earlier].filter(([name, { end }]) => !queues.has(name) && end > 0);
  // A master cannot list the topics that it was not allowed to copy as a slave. It must still store their messages.
  const isMissing = unlisted.length > 0 && !(await leavesOutCopiedTables(trial));
  for (const [name, { topic, queueId }] of unlisted) {
    const begin = await operator.minOffset(address, topic, queueId);
    const end = await operator.maxOffset(address, topic, queueId);
    queues.set(name, { topic, queueId, begin, end, isMissing });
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
  const unlisted = [...now].flatMap(([queue, { isMissing }]) => (isMissing ? [{ queue }] : []));
  return [
    ...violationsFromRows('stored-queues', shorter, `queues lack messages ${since} that they had before`, {
      keys: shorter.map(({ queue }) => queue),
    }),
    ...violationsFromRows('replica-topics', unlisted, `queues are missing from the master's topics ${since}`),
  ];
}
