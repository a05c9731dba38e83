import type { BrokerConfig } from '../../config/broker.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import { isLightQueue, LMQ_PREFIX } from '../../store/queues/light-queues.ts';
import { type GroupConfig, defaultGroupConfig } from '../groups/group-config.ts';
import { newTopicConfig } from '../topics/topic-config.ts';

// With `enableLmq`, every topic and group named %LMQ%… (light message queue) exists implicitly. There can be very many,
// so they are neither stored in tables nor registered with NameServers.

/**
 * Returns a mapping from a name to its statistics key. All light queues share one key unless `enableLmqStats` is set.
 */
export function statsNameMapper({ enableLmq, enableLmqStats }: BrokerConfig): (name: string) => string {
  const sharesOneKey = enableLmq && !enableLmqStats;
  return (name) => (sharesOneKey && isLightQueue(name) ? LMQ_PREFIX : name);
}

export function lightQueueTopicConfig(topic: string): TopicConfig | undefined {
  return isLightQueue(topic) ? newTopicConfig(topic, 1) : undefined;
}

export function lightQueueGroupConfig(group: string): GroupConfig | undefined {
  return isLightQueue(group) ? defaultGroupConfig(group) : undefined;
}
