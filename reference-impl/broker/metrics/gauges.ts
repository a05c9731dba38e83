import { statfsSync } from 'node:fs';
import { join } from 'node:path';
import { REVIVE_TOPIC_PREFIX, WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import type { MetricFamily, Labels, Series } from '../../metrics/families.ts';
import { fieldsOf, numberField, parseFields } from '../../remoting/bodies/fields.ts';
import type { Broker } from '../broker.ts';
import { REVIVE_GROUP } from '../pop/revival.ts';
import { storageLabels } from './storage-labels.ts';
import { snapshotBoundsSeconds, countTimerMessagesByBucket } from './timer-snapshot.ts';

/**
 * The names of Apache RocketMQ's request queues other than `send`. They are always reported as empty, because only
 * sends wait in this broker.
 */
const processors = `async_put pull ack query_message client_manager heartbeat lite_pull transaction consumer_manager
  admin reply`.split(/\s+/);

function gauge(name: string, series: readonly Series<number>[]): MetricFamily {
  return { name, type: 'gauge', help: 'default view for gauge.', series };
}

const singleGauge = (name: string, value: number, labels: Labels = {}) => gauge(name, [{ labels, value }]);

/**
 * Computes the broker's gauges for one scrape.
 * @param waitingSends the number of sends that await their response
 */
export function brokerGauges(broker: Broker, waitingSends: number): MetricFamily[] {
  const { config, topics, groups } = broker;
  const idle = processors.map((processor) => ({ labels: { processor }, value: 0 }));
  return [
    gauge('rocketmq_processor_watermark', [{ labels: { processor: 'send' }, value: waitingSends }, ...idle]),
    singleGauge('rocketmq_broker_permission', config.brokerPermission),
    singleGauge('rocketmq_topic_number', topics.size),
    singleGauge('rocketmq_consumer_group_number', [...groups.all()].length),
    // This broker writes POP checkpoints straight to the log, so these buffers are always empty.
    singleGauge('rocketmq_pop_offset_buffer_size', 0),
    singleGauge('rocketmq_pop_checkpoint_buffer_size', 0),
    gauge('rocketmq_half_messages', halfMessages(broker)),
    ...ofStore(broker),
    ...ofTimer(broker),
    ...ofRevival(broker),
  ];
}

function halfMessages({ topics, transactionMetrics }: Broker): Series<number>[] {
  return Array.from(topics.all(), ({ topicName: topic }) => ({
    labels: { topic },
    value: transactionMetrics.count(topic),
  })).filter(({ value }) => value !== 0);
}

function ofStore({ store, config, clock }: Broker): MetricFamily[] {
  const { blocks, bfree, bsize } = statfsSync(config.storePathRootDir);
  const earliestMs = store.earliestStoreTimestamp();
  const { labels } = storageLabels;
  const age = earliestMs > 0 ? [{ labels, value: Math.max(0, clock.nowMs() - earliestMs) }] : [];
  return [
    singleGauge('rocketmq_storage_size_bytes', (blocks - bfree) * bsize, labels),
    singleGauge('rocketmq_storage_flush_behind_bytes', Math.max(0, store.maxPhyOffset - store.flushedOffset), labels),
    singleGauge(
      'rocketmq_storage_dispatch_behind_bytes',
      Math.max(0, store.maxPhyOffset - store.confirmOffset),
      labels,
    ),
    gauge('rocketmq_storage_message_reserve_time_milliseconds', age),
  ];
}

function ofTimer({ store, timer, config, clock }: Broker): MetricFamily[] {
  if (!timer.isOn) return [];
  const { labels } = storageLabels;
  const nowMs = clock.nowMs();
  const { notTaken, waiting, lateMs } = timer.backlog();
  const end = store.maxOffsetInQueue(WHEEL_TOPIC, 0);
  const untakenMs = notTaken === 0 ? nowMs : store.storeTimestampAt(WHEEL_TOPIC, 0, end - notTaken);
  const counts = countTimerMessagesByBucket(join(config.storePathRootDir, 'timerwheel'), timer.precisionMs, nowMs);
  const { timingCount } = parseFields(Buffer.from(timer.metricsText()), 'timer metrics');
  const topics = Object.entries(fieldsOf(timingCount ?? {}, 'timingCount')).map(([topic, count]) => ({
    labels: { ...labels, topic },
    value: numberField(fieldsOf(count, topic), 'count', 0),
  }));
  return [
    singleGauge('rocketmq_timer_enqueue_lag', notTaken, labels),
    singleGauge('rocketmq_timer_enqueue_latency_milliseconds', Math.max(0, nowMs - untakenMs), labels),
    singleGauge('rocketmq_timer_dequeue_lag', waiting, labels),
    singleGauge('rocketmq_timer_dequeue_latency_milliseconds', lateMs, labels),
    gauge('rocketmq_timing_messages', topics),
    gauge(
      'rocketmq_timer_message_snapshot',
      snapshotBoundsSeconds.map((bound, i) => ({
        labels: { ...labels, timer_bound_s: String(bound) },
        value: counts[i]!,
      })),
    ),
  ];
}

function ofRevival({ store, offsets, config, clock }: Broker): MetricFamily[] {
  const topic = REVIVE_TOPIC_PREFIX + config.brokerClusterName;
  const queues = Array.from({ length: config.reviveQueueNum }, (_, queueId) => {
    const next = Math.max(offsets.query(REVIVE_GROUP, topic, queueId) + 1, store.minOffsetInQueue(topic, queueId));
    const lag = Math.max(0, store.maxOffsetInQueue(topic, queueId) - next);
    const lateMs = lag === 0 ? 0 : Math.max(0, clock.nowMs() - store.storeTimestampAt(topic, queueId, next));
    return { labels: { queue_id: String(queueId) }, lag, lateMs };
  });
  return [
    // Despite its name, this gauge counts messages.
    gauge(
      'rocketmq_pop_revive_lag_milliseconds',
      queues.map(({ labels, lag }) => ({ labels, value: lag })),
    ),
    gauge(
      'rocketmq_pop_revive_latency_milliseconds',
      queues.map(({ labels, lateMs }) => ({ labels, value: lateMs })),
    ),
  ];
}
