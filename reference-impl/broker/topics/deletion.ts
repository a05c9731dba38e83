import { changesTopic } from '../../store/changes/change-records.ts';
import { type Broker, isSlave } from '../broker.ts';

/**
 * Deletes a topic for an operator. A master records the deletion in its log, so that it binds every replica and every
 * recovery. Returns false, with nothing changed, if the log refuses the record.
 */
export function deleteTopicWithMessages(broker: Broker, topic: string): boolean {
  const { store, storeHost } = broker;
  if (topic === changesTopic) return false;
  if (isSlave(broker)) store.deleteTopic(topic);
  else if (typeof store.appendChange({ deletedTopic: topic }, storeHost) === 'string') return false;
  forgetTopic(broker, topic);
  return true;
}

/** Removes a deleted topic from the tables, with all that refers to its messages. */
export function forgetTopic({ topics, mappings, offsets, orders, stats }: Broker, topic: string): void {
  topics.delete(topic);
  mappings.delete(topic);
  offsets.deleteTopic(topic);
  orders.deleteTopic(topic);
  stats.forget((key) => key === topic || key.startsWith(`${topic}@`));
}
