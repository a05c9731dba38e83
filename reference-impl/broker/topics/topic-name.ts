import { TRANS_CHECK_MAX_TIME_TOPIC, HALF_TOPIC, OP_HALF_TOPIC } from '../../message/transaction-topics.ts';
import { changesTopic } from '../../store/changes/change-records.ts';

/** Prefixes of the topics that belong to a consumer group. */
export const RETRY_PREFIX = '%RETRY%';
export const DLQ_PREFIX = '%DLQ%';

export const SCHEDULE_TOPIC = 'SCHEDULE_TOPIC_XXXX';
export const AUTO_CREATE_TEMPLATE = 'TBW102';
export const OFFSET_MOVED_TOPIC = 'OFFSET_MOVED_EVENT';

/** The limit for names in requests. Generated retry topics can be longer. */
const topicLengthMax = 127;
const legal = /^[%|a-zA-Z0-9_-]+$/;

/** Returns why a topic name is invalid (`TopicValidator`), or null. */
export function topicNameRefusal(topic: string): string | null {
  if (topic.trim() === '') return 'The specified topic is blank.';
  if (!legal.test(topic)) return 'The specified topic contains illegal characters, allowing only ^[%|a-zA-Z0-9_-]+$';
  if (topic.length > topicLengthMax) return 'The specified topic is longer than topic max length.';
  return null;
}

export const topicsClosedToSends: ReadonlySet<string> = new Set([
  SCHEDULE_TOPIC,
  HALF_TOPIC,
  OP_HALF_TOPIC,
  TRANS_CHECK_MAX_TIME_TOPIC,
  'SELF_TEST_TOPIC',
  OFFSET_MOVED_TOPIC,
  changesTopic,
]);
