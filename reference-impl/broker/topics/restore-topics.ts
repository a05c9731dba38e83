import type { Broker } from '../broker.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import type { KnownQueue } from '../../store/types.ts';
import { newTopicConfig } from './topic-config.ts';

/** The assumed maximum clock skew between brokers, when comparing store times with the table's timestamp. */
const clockSkewMs = 60_000;

/**
 * Adds to a new master's topic table the topics and queues that appear only in its log, so that every acknowledged
 * message has a route. Apache RocketMQ leaves such messages unreachable until the topic is created again. A topic that
 * was deleted on the previous master comes back only if this broker did not copy the deletion, or has received messages
 * of the topic since.
 *
 * An ordinary topic gets at least the default number of read queues, because its last queues may still be empty. It gets
 * no write queue beyond those in the log: the previous master's table may lack that queue, and would hide its messages
 * if that broker were elected again before it had copied this table.
 */
export function restoreTopicsFromLog(broker: Broker): void {
  const { store, topics, log, config } = broker;
  const queueNums = new Map<string, number>();
  const batchTopics = new Set<string>();
  for (const queue of store.queues()) {
    const { topic, queueId, isBatch } = queue;
    if (isBatch) batchTopics.add(topic);
    const known = topics.get(topic);
    if (known === undefined && isDeleted(broker, queue)) continue;
    if (known !== undefined && (queueId < known.readQueueNums || !isNewerThanTable(broker, queue))) continue;
    queueNums.set(topic, Math.max(queueNums.get(topic) ?? 0, queueId + 1));
  }
  if (queueNums.size === 0) return;
  const readQueuesOf = (topic: string, seen: number) =>
    topic.startsWith('%') ? seen : Math.max(seen, config.defaultTopicQueueNums);
  const batchQueues = new Map([['queue.type', 'BatchCQ']]);
  const made: TopicConfig[] = [];
  for (const [name, seen] of queueNums) {
    const readQueueNums = readQueuesOf(name, seen);
    const known = topics.get(name);
    const topic = { ...newTopicConfig(name, seen), readQueueNums };
    if (known !== undefined) {
      made.push({ ...known, readQueueNums, writeQueueNums: Math.max(seen, known.writeQueueNums) });
    } else made.push(batchTopics.has(name) ? { ...topic, attributes: batchQueues } : topic);
  }
  topics.put(...made);
  log.warn({ topics: [...queueNums.keys()] }, 'topics or queues that only the log knew of');
}

/**
 * Whether the topic was deleted after the queue's last readable message was stored. The two times can be compared
 * because both come from the previous master's clock.
 */
function isDeleted({ store, topics }: Broker, { topic, queueId, maxOffset }: KnownQueue): boolean {
  const deletedMs = topics.copiedDeletions.timeOf(topic);
  if (deletedMs === undefined) return false;
  return maxOffset === 0 || store.storeTimestampAt(topic, queueId, maxOffset - 1) <= deletedMs;
}

/**
 * Whether a queue has messages that are newer than the topic table. If it has none, an operator must have removed the
 * queue on purpose.
 */
function isNewerThanTable({ store, topics }: Broker, { topic, queueId, maxOffset, nextOffset }: KnownQueue): boolean {
  if (nextOffset > maxOffset) return true;
  return store.storeTimestampAt(topic, queueId, maxOffset - 1) > topics.version.timestamp - clockSkewMs;
}
