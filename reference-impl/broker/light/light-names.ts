import type { BrokerConfig } from '../../config/broker.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import { isLightQueue, LMQ_PREFIX } from '../../store/queues/light-queues.ts';
import { type GroupConfig, groupConfig } from '../groups/group-config.ts';
import { topicConfig } from '../topics/topic-config.ts';

// With `enableLmq`, every topic and group named %LMQ%… (light message queue) exists implicitly. There can be very many,
// so they are neither stored in tables nor registered with NameServers.

/**
 * Returns a mapping from a name to its statistics key. All light queues share one key unless `enableLmqStats` is set.
 */
export function statsNameMapper({ enableLmq, enableLmqStats }: BrokerConfig): (name: string) => string {
  const isOne = enableLmq && !enableLmqStats;
  return (name) => (isOne && isLightQueue(name) ? LMQ_PREFIX : name);
}

export function lightQueueTopicConfig(topic: string): TopicConfig | undefined {
  return isLightQueue(topic) ? topicConfig(topic, 1) : undefined;
}

export function lightGroup(group: string): GroupConfig | undefined {
  return isLightQueue(group) ? groupConfig(group) : undefined;
}
