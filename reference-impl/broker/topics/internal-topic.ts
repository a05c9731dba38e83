import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import type { Broker } from '../broker.ts';
import { ReadWrite, newTopicConfig } from './topic-config.ts';

export interface InternalTopicOptions {
  /** The number of queues of a new topic. Defaults to 1. */
  readonly queues?: number;
  readonly unitMode?: boolean;
  /** Whether the topic is ordered. By default, an existing topic keeps its flag and a new topic is unordered. */
  readonly order?: boolean;
}

const unitSubFlag = 2;

/**
 * Ensures that a broker-managed topic, such as a group's retry topic, exists with the given order flag, and registers
 * any change with the NameServers.
 */
export function ensureInternalTopic(
  broker: Pick<Broker, 'topics' | 'registration'>,
  name: string,
  { queues = 1, unitMode = false, order }: InternalTopicOptions = {},
): TopicConfig {
  const known = broker.topics.get(name);
  if (known !== undefined && (order === undefined || order === known.order)) return known;
  const asked = known ?? newTopicConfig(name, queues, ReadWrite, unitMode ? unitSubFlag : 0);
  const topic = { ...asked, order: order ?? asked.order };
  broker.topics.put(topic);
  void broker.registration.announce([topic]);
  return topic;
}
