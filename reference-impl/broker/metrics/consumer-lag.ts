import type { MetricFamily, Series } from '../../metrics/families.ts';
import type { MessageFilter } from '../../store/types.ts';
import { FilterError } from '../../filter/filter-error.ts';
import type { Broker } from '../broker.ts';
import { subscriptionFilter } from '../filters/subscription-filter.ts';
import type { InFlightPopMessages } from './in-flight.ts';
import { estimateMatchingMessages } from './match-count.ts';
import { type SubscribedTopic, subscribedTopics } from './subscribed-topics.ts';
import type { SystemNameClassifier } from './system-names.ts';

/** A group's lag in one topic: message counts, and the store times of the oldest unconsumed and unfetched messages. */
interface Progress {
  lag: number;
  inflight: number;
  ready: number;
  unconsumedMs: number;
  unfetchedMs: number;
}

const gauges = [
  ['rocketmq_consumer_lag_messages', 'lag'],
  ['rocketmq_consumer_lag_latency_milliseconds', 'unconsumedMs'],
  ['rocketmq_consumer_inflight_messages', 'inflight'],
  ['rocketmq_consumer_queueing_latency_milliseconds', 'unfetchedMs'],
  ['rocketmq_consumer_ready_messages', 'ready'],
] as const;

export function consumerLagMetrics(
  broker: Broker,
  inFlight: InFlightPopMessages,
  system: SystemNameClassifier,
): MetricFamily[] {
  const nowMs = broker.clock.nowMs();
  const series = gauges.map((): Series<number>[] => []);
  const add = ({ group, topic }: SubscribedTopic, isRetry: boolean, progress: Progress) => {
    const isSystem = system.topic(topic) || system.group(group);
    const labels = { consumer_group: group, topic, is_retry: String(isRetry), is_system: String(isSystem) };
    for (const [i, [, figure]] of gauges.entries()) {
      const found = progress[figure];
      const isTime = figure === 'unconsumedMs' || figure === 'unfetchedMs';
      const value = !isTime ? found : found === Number.POSITIVE_INFINITY ? 0 : Math.max(0, nowMs - found);
      series[i]!.push({ labels, value });
    }
  };
  for (const subscribed of subscribedTopics(broker)) {
    const { topic, retryTopic } = subscribed;
    add(subscribed, false, progressIn(broker, inFlight, subscribed, topic));
    if (retryTopic !== undefined) add(subscribed, true, progressIn(broker, inFlight, subscribed, retryTopic));
  }
  return gauges.map(([name], i) => ({ name, type: 'gauge', help: 'default view for gauge.', series: series[i]! }));
}

/**
 * Sums a group's lag over all queues of one topic.
 * @param topic the subscribed topic or its retry topic; null if the retry topic does not exist yet
 */
function progressIn(
  broker: Broker,
  inFlight: InFlightPopMessages,
  subscribed: SubscribedTopic,
  topic: string | null,
): Progress {
  const none = Number.POSITIVE_INFINITY;
  const sum: Progress = { lag: 0, inflight: 0, ready: 0, unconsumedMs: none, unfetchedMs: none };
  if (topic === null) return sum;
  const queues = broker.topics.get(topic)?.writeQueueNums ?? 0;
  const filter = topic === subscribed.topic ? filterOf(broker, subscribed) : null;
  for (let queueId = 0; queueId < queues; queueId++) {
    const { consumed, fetched, inHand, end } = positionInQueue(broker, inFlight, subscribed, topic, queueId);
    const count = (from: number, to: number) => countOf(broker, topic, queueId, from, to, filter);
    const inflight = inHand ?? count(consumed, fetched);
    sum.inflight += inflight;
    sum.ready += count(fetched, end);
    sum.lag += inHand === null ? count(consumed, end) : count(fetched, end) + inHand;
    sum.unconsumedMs = Math.min(sum.unconsumedMs, storedMs(broker, topic, queueId, consumed));
    sum.unfetchedMs = Math.min(sum.unfetchedMs, storedMs(broker, topic, queueId, fetched));
  }
  return sum;
}

/**
 * Returns the offsets that a group will consume and fetch next in one queue. Without a committed offset, both are at
 * the end of the queue.
 */
function positionInQueue(
  broker: Broker,
  inFlight: InFlightPopMessages,
  subscribed: SubscribedTopic,
  topic: string,
  queueId: number,
) {
  const { store, offsets } = broker;
  const { group, retryTopic } = subscribed;
  const end = Math.max(0, store.maxOffsetInQueue(topic, queueId));
  const committed = offsets.query(group, topic, queueId);
  const consumed = committed < 0 ? end : committed;
  if (retryTopic === undefined) {
    const pulled = offsets.pulled(group, topic, queueId);
    return { consumed, fetched: pulled < 0 ? consumed : pulled, inHand: null, end };
  }
  const inHand = inFlight.count(group, topic, queueId);
  return { consumed: Math.max(0, consumed - inHand), fetched: consumed, inHand, end };
}

function countOf(
  { store }: Broker,
  topic: string,
  queueId: number,
  from: number,
  to: number,
  filter: MessageFilter | null,
): number {
  if (to <= from) return 0;
  if (filter === null) return to - from;
  const first = Math.max(from, store.minOffsetInQueue(topic, queueId));
  return first < to ? estimateMatchingMessages(store, topic, queueId, first, to, filter) : 0;
}

/** The store time of the message at an offset, or of the first later one that has not expired. */
function storedMs({ store }: Broker, topic: string, queueId: number, offset: number): number {
  const storedMs = store.storeTimestampAt(topic, queueId, Math.max(offset, store.minOffsetInQueue(topic, queueId)));
  return storedMs > 0 ? storedMs : Number.POSITIVE_INFINITY;
}

/**
 * Returns the filter with which a group's lag is counted. It is null, so that every message counts, if
 * `estimateAccumulation` is off or the expression is invalid.
 */
function filterOf({ config }: Broker, { subscription }: SubscribedTopic): MessageFilter | null {
  if (!config.estimateAccumulation || subscription === null) return null;
  try {
    return subscriptionFilter(subscription);
  } catch (thrown) {
    if (thrown instanceof FilterError) return null;
    throw thrown;
  }
}
