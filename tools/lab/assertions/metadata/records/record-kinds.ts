// The kinds of record that a server stores, each with the read requests that report it.
import { configLines } from '../../../../../reference-impl/client/config-calls.ts';
import { maskedSettingValue } from '../../../../base/secrets.ts';
import { naming, type StoredRecord } from './read-answers.ts';

export const topicRecord = (topic: string): StoredRecord => ({
  what: `the topic ${topic}`,
  reads: [
    { request: 'GET_ALL_TOPIC_CONFIG', only: naming(topic) },
    { request: 'GET_TOPIC_CONFIG', fields: { topic, lo: 'true' } },
  ],
});

export const groupRecord = (group: string): StoredRecord => ({
  what: `the consumer group ${group}`,
  reads: [{ request: 'GET_ALL_SUBSCRIPTIONGROUP_CONFIG', only: naming(group) }],
});

/** The offset in queue 0. */
export const offsetRecord = (topic: string, group: string): StoredRecord => ({
  what: `the offset of the consumer group ${group}`,
  reads: [
    { request: 'GET_CONSUME_STATS', fields: { topic, consumerGroup: group }, only: /"queueId":0\b/ },
    { request: 'GET_ALL_CONSUMER_OFFSET', only: naming(group) },
    { request: 'QUERY_CONSUMER_OFFSET', fields: { topic, consumerGroup: group, queueId: '0' } },
    { request: 'QUERY_TOPIC_CONSUME_BY_WHO', fields: { topic }, only: naming(group) },
    { request: 'QUERY_TOPICS_BY_CONSUMER', fields: { group }, only: naming(topic) },
  ],
});

export const deletedGroupRecord = (group: string): StoredRecord => ({
  what: `the deleted consumer group ${group}`,
  reads: [...groupRecord(group).reads, { request: 'GET_ALL_CONSUMER_OFFSET', only: naming(group) }],
});

export const requestModeRecord = (group: string): StoredRecord => ({
  what: `the request mode of the consumer group ${group}`,
  reads: [{ request: 'GET_ALL_MESSAGE_REQUEST_MODE', only: naming(group) }],
});

export const readPermissionRecord = (topic: string, group: string): StoredRecord => ({
  what: `the read permission of the consumer group ${group}`,
  reads: [{ request: 'UPDATE_AND_GET_GROUP_FORBIDDEN', fields: { topic, group } }, ...groupRecord(group).reads],
});

export const lightOffsetRecord = (topic: string, consumerGroup: string): StoredRecord => ({
  what: `the offset of ${consumerGroup}`,
  reads: [{ request: 'QUERY_CONSUMER_OFFSET', fields: { topic, consumerGroup, queueId: '0' } }],
});

export const coldDataLimitRecord = (group: string): StoredRecord => ({
  what: `the cold-data limit of the consumer group ${group}`,
  reads: [{ request: 'GET_COLD_DATA_FLOW_CTR_INFO', only: naming(group) }],
});

/** The bounds of queue 0. */
export const queueRecord = (topic: string): StoredRecord => ({
  what: `the queue of the topic ${topic}`,
  reads: [
    { request: 'GET_MAX_OFFSET', fields: { topic, queueId: '0' } },
    { request: 'GET_MIN_OFFSET', fields: { topic, queueId: '0' } },
  ],
});

/** In a timer checkpoint, the number of bytes before the master's offset in the timer queue. */
const masterTimerQueueOffsetAt = 24;

/** How far the master has delivered the messages that wait. No operator sets these records. */
export const progressRecords = {
  delayProgress: {
    what: 'the progress of delayed messages',
    reads: [{ request: 'GET_ALL_DELAY_OFFSET', only: /\/offsetTable\// }],
  },
  timerProgress: {
    what: 'the progress of timer messages',
    reads: [
      {
        request: 'GET_TIMER_CHECK_POINT',
        decode: (body) => ({ masterTimerQueueOffset: body.readBigInt64BE(masterTimerQueueOffsetAt) }),
      },
    ],
  },
} satisfies Record<string, StoredRecord>;

export const settingsRecords = {
  broker: { what: 'its settings', reads: [{ request: 'GET_BROKER_CONFIG', decode: settingsWithoutSecrets }] },
  namesrv: { what: 'its settings', reads: [{ request: 'GET_NAMESRV_CONFIG', decode: settingsWithoutSecrets }] },
} satisfies Record<string, StoredRecord>;

function settingsWithoutSecrets(body: Buffer): object {
  const lines = configLines(body.toString());
  return Object.fromEntries(lines.map(([key, value]) => [key, maskedSettingValue(key, value)]));
}
