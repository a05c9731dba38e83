import type { Broker } from '../broker.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import { dataViewOf } from '../../base/bytes.ts';
import { physicalOffsetOf } from '../../message/record.ts';
import { changesTopic, entriesQueueId } from '../../store/changes/change-records.ts';
import type { KnownQueue, MessageStore } from '../../store/types.ts';
import { newTopicConfig } from './topic-config.ts';

/** The assumed maximum clock skew between brokers, when comparing store times with the table's timestamp. */
const clockSkewMs = 60_000;

/**
 * Adds to a new master's topic table the topics and queues that appear only in its log, so that every acknowledged
 * message has a route. Apache RocketMQ leaves such messages unreachable until the topic is created again. A deletion in
 * the log has removed the topic's queues. A topic that an Apache master deleted comes back only if this broker did not
 * copy the deletion, or has received messages of the topic since.
 *
 * An ordinary topic gets at least the default number of read queues, because its last queues may still be empty. It gets
 * no write queue beyond those in the log: the previous master's table may lack that queue, and would hide its messages
 * if that broker were elected again before it had copied this table.
 */
export function restoreTopicsFromLog(broker: Broker): void {
  const { store, topics, log, config } = broker;
  const queueNums = new Map<string, number>();
  const batchTopics = new Set<string>();
  const queues = [...store.queues()];
  const changedAt = lastChangeOffset(store, queues);
  for (const queue of queues) {
    const { topic, queueId, isBatch } = queue;
    if (topic === changesTopic) continue;
    if (isBatch) batchTopics.add(topic);
    const known = topics.get(topic);
    if (known === undefined && isDeleted(broker, queue)) continue;
    if (known !== undefined && (queueId < known.readQueueNums || !isNewerThanTable(broker, queue, changedAt))) continue;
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
 * @param changedAt the log offset of the last recorded change. Only a later master can have added queues unrecorded.
 */
function isNewerThanTable({ store, topics }: Broker, queue: KnownQueue, changedAt: number): boolean {
  const { topic, queueId, maxOffset, nextOffset } = queue;
  if (nextOffset > maxOffset) return true;
  if (lastRecordOffset(store, queue) < changedAt) return false;
  return store.storeTimestampAt(topic, queueId, maxOffset - 1) > topics.version.timestamp - clockSkewMs;
}

function lastChangeOffset(store: MessageStore, queues: readonly KnownQueue[]): number {
  const changes = queues.find(({ topic, queueId }) => topic === changesTopic && queueId === entriesQueueId);
  if (changes === undefined) return -1;
  // A change that is not dispatched yet lies behind every message that is.
  return changes.nextOffset > changes.maxOffset ? Infinity : lastRecordOffset(store, changes);
}

/** The log offset of a queue's last dispatched record, or -1. */
function lastRecordOffset(store: MessageStore, { topic, queueId, maxOffset }: KnownQueue): number {
  const record = store.recordAt(topic, queueId, maxOffset - 1);
  return record === null ? -1 : physicalOffsetOf(dataViewOf(record), 0);
}
