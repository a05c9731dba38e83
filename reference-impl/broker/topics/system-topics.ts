import type { Release } from '../../base/release.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import { Perm, ReadWrite, newTopicConfig } from './topic-config.ts';
import { TRANS_CHECK_MAX_TIME_TOPIC, HALF_TOPIC, OP_HALF_TOPIC } from '../../message/transaction-topics.ts';
import { REVIVE_TOPIC_PREFIX, WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { AUTO_CREATE_TEMPLATE, OFFSET_MOVED_TOPIC, SCHEDULE_TOPIC } from './topic-name.ts';

/** The prefix of internal topics, including those not listed here. */
export const systemTopicPrefix = 'rmq_sys_';

/** The topics that a broker creates at startup if they are missing. */
export function systemTopics(config: BrokerConfig, release: Release): TopicConfig[] {
  const { brokerClusterName: cluster, brokerName } = config;
  const shared = ReadWrite | Perm.INHERIT;
  const topics = [
    newTopicConfig('SELF_TEST_TOPIC', 1),
    newTopicConfig('BenchmarkTest', 1024),
    newTopicConfig(cluster, 16, config.clusterTopicEnable ? shared : Perm.INHERIT),
    newTopicConfig(brokerName, 1, config.brokerTopicEnable ? shared : Perm.INHERIT),
    newTopicConfig(OFFSET_MOVED_TOPIC, 1),
    newTopicConfig(SCHEDULE_TOPIC, 18),
    newTopicConfig(`${cluster}_REPLY_TOPIC`, 1),
  ];
  if (config.autoCreateTopicEnable) {
    topics.push(newTopicConfig(AUTO_CREATE_TEMPLATE, config.defaultTopicQueueNums, shared));
  }
  if (config.traceTopicEnable) topics.push(newTopicConfig(config.msgTraceTopicName, 1));
  if (release === 'new') {
    topics.push(
      newTopicConfig(HALF_TOPIC, 1),
      newTopicConfig(OP_HALF_TOPIC, 1),
      newTopicConfig(`${REVIVE_TOPIC_PREFIX}${cluster}`, config.reviveQueueNum),
      newTopicConfig(`rmq_sys_SYNC_BROKER_MEMBER_${brokerName}`, 1, Perm.INHERIT),
    );
    if (config.timerWheelEnable) topics.push(newTopicConfig(WHEEL_TOPIC, 1));
  }
  return topics;
}

/** The reserved topic names, which request 305 lists and admin requests may not create or delete. */
export function systemTopicNames(config: BrokerConfig, release: Release): string[] {
  const reserved = ['RMQ_SYS_TRACE_TOPIC', HALF_TOPIC, OP_HALF_TOPIC, TRANS_CHECK_MAX_TIME_TOPIC, AUTO_CREATE_TEMPLATE];
  if (release === 'new') reserved.push('CHECKPOINT_TOPIC');
  return [...new Set([...systemTopics(config, release).map((topic) => topic.topicName), ...reserved])];
}

export function userTopicPredicate(config: BrokerConfig, release: Release): (topic: string) => boolean {
  const systemNames = new Set(systemTopicNames(config, release));
  return (topic) => !systemNames.has(topic) && !topic.startsWith(systemTopicPrefix);
}
