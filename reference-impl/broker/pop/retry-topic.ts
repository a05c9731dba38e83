import type { BrokerConfig } from '../../config/broker.ts';
import { RETRY_PREFIX } from '../topics/topic-name.ts';

// Unacknowledged POP messages are redelivered through a retry topic per group and topic:
//   1   %RETRY%<group>_<topic>
//   2   %RETRY%<group>+<topic>   with enableRetryTopicV2

/** The retry topic version, as written in receipt handles and responses. 0 is the original topic. */
export type RetryKind = '0' | '1' | '2';

export function retryTopic(topic: string, group: string, kind: Exclude<RetryKind, '0'>): string {
  return `${RETRY_PREFIX}${group}${kind === '1' ? '_' : '+'}${topic}`;
}

type RetrySettings = Pick<BrokerConfig, 'enableRetryTopicV2' | 'retrieveMessageFromPopRetryTopicV1'>;

/**
 * Returns the retry topics that a POP reads. With V2 names, the V1 topic can be included too, because it may hold older
 * retries.
 */
export function retryTopicsToRead(settings: RetrySettings, topic: string, group: string): string[] {
  const { enableRetryTopicV2, retrieveMessageFromPopRetryTopicV1 } = settings;
  const older = retryTopic(topic, group, '1');
  if (!enableRetryTopicV2) return [older];
  return [retryTopic(topic, group, '2'), ...(retrieveMessageFromPopRetryTopicV1 ? [older] : [])];
}

export function retryKindOf(topic: string): RetryKind {
  if (!topic.startsWith(RETRY_PREFIX)) return '0';
  return topic.includes('+') ? '2' : '1';
}

/** The topic that stores a message with this retry kind, or null if the kind is invalid. */
export function topicForRetryKind(topic: string, group: string, kind: string): string | null {
  if (kind === '0') return topic;
  return kind === '1' || kind === '2' ? retryTopic(topic, group, kind) : null;
}

/** The original topic of a retry topic. Any other topic is returned unchanged. */
export function originalTopic(topic: string, group: string): string {
  const kind = retryKindOf(topic);
  const prefix = kind === '0' ? '' : retryTopic('', group, kind);
  return prefix !== '' && topic.startsWith(prefix) ? topic.slice(prefix.length) : topic;
}
