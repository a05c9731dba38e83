import type { BrokerConfig } from '../../config/broker.ts';
import { userTopicPredicate } from '../topics/system-topics.ts';

/** Classifies topics and groups as internal, for the label `is_system`. */
export interface SystemNameClassifier {
  topic(topic: string): boolean;
  group(group: string): boolean;
}

export function createSystemNameClassifier(config: BrokerConfig): SystemNameClassifier {
  const isOfUsers = userTopicPredicate(config, 'new');
  return {
    topic: (topic) => !isOfUsers(topic),
    group: (group) => group.toLowerCase().startsWith('cid_rmq_sys_'),
  };
}
