import { logStartsMayDiffer } from '../assertions/replication/log-files.ts';
import { type Violation, violationsOf } from '../check/ledger.ts';
import type { Trial } from '../trial/trial.ts';

interface Span {
  readonly begin: number;
  readonly end: number;
}

/** Keyed by `topic/queueId`. */
export type QueueSpans = ReadonlyMap<string, Span>;

/**
 * Returns every queue of the master, including system queues. Returns none if the replicas' logs may start at different
 * offsets.
 */
export async function queuesOfMaster(trial: Trial): Promise<QueueSpans> {
  const { operator } = trial;
  const { address } = await trial.listedMaster();
  const queues = new Map<string, Span>();
  if (logStartsMayDiffer(trial)) return queues;
  for (const topic of Object.keys(await operator.topicConfigs(address)))
    for (const { queue, minOffset, maxOffset } of await operator.topicStats(address, topic))
      queues.set(`${topic}/${queue.queueId}`, { begin: minOffset, end: maxOffset });
  return queues;
}

export function shortenedQueues(before: QueueSpans, now: QueueSpans, since: string): Violation[] {
  const shorter = [...before].flatMap(([queue, had]) => {
    const has = now.get(queue) ?? { begin: 0, end: 0 };
    return has.end < had.end || has.begin > had.begin ? [{ queue, before: had, now: has }] : [];
  });
  return violationsOf('stored-queues', shorter, `queues lack messages ${since} that they had before`, {
    keys: shorter.map(({ queue }) => queue),
  });
}
