import type { BrokerConfig } from '../../config/broker.ts';
import { userTopicPredicate } from '../topics/system-topics.ts';

/** Classifies topics and groups as internal, for the label `is_system`. */
export interface SystemNames {
  topic(topic: string): boolean;
  group(group: string): boolean;
}

export function systemNames(config: BrokerConfig): SystemNames {
  const isOfUsers = userTopicPredicate(config, 'new');
  return {
    topic: (topic) => !isOfUsers(topic),
    group: (group) => group.toLowerCase().startsWith('cid_rmq_sys_'),
  };
}
