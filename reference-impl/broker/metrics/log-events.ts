import { REVIVE_TOPIC_PREFIX, WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { decodeProperties, PropertyName } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import type { MetricFamily } from '../../metrics/families.ts';
import { counterSeries, counterTable, histogramTable } from '../../metrics/series-table.ts';
import type { DispatchEvent, MessageStore } from '../../store/types.ts';
import { type CheckPoint, CheckPointTag, readAcknowledgement, readCheckPoint } from '../pop/check-point.ts';
import { REVIVED_FROM } from '../pop/retry-message.ts';
import { originalTopic, retryTopic } from '../pop/retry-topic.ts';
import { REVIVE_GROUP } from '../pop/revival.ts';
import { DLQ_PREFIX, RETRY_PREFIX } from '../topics/topic-name.ts';
import { InFlightPopMessages } from './in-flight.ts';
import { storageLabels } from './storage-labels.ts';
import type { SystemNameClassifier } from './system-names.ts';
import type { TrafficMetrics } from './traffic.ts';

const delaySeconds = [60, 600, 3600, 43_200, 86_400, 259_200];

export interface InternalTopicMetricSources {
  readonly store: Pick<MessageStore, 'recordAt' | 'onDispatch'>;
  readonly brokerName: string;
  /**
   * Whether this broker is the master. A slave does not count most replicated messages, because its master has already
   * counted them.
   */
  readonly isMaster: () => boolean;
  readonly system: SystemNameClassifier;
  readonly traffic: TrafficMetrics;
  readonly seriesMax: number;
}

/** Derives timer, POP, retry and dead-letter metrics from the messages dispatched to internal topics. */
export class InternalTopicMetrics {
  readonly inFlight = new InFlightPopMessages();
  readonly #sources: InternalTopicMetricSources;
  readonly #deadLetters;
  readonly #timed;
  readonly #delays;
  readonly #revivedIn;
  readonly #revivedOut;
  readonly #returned;
  /**
   * Maps each POP retry topic to its group and original topic. The retry topic's name cannot be split into these,
   * because both may contain the separator.
   */
  readonly #owners = new Map<string, readonly [group: string, topic: string]>();

  constructor(sources: InternalTopicMetricSources) {
    const { seriesMax } = sources;
    this.#sources = sources;
    this.#deadLetters = counterTable(['topic', 'consumer_group', 'is_system'], seriesMax);
    this.#timed = counterTable(['topic', ...storageLabels.names], seriesMax);
    this.#delays = histogramTable(delaySeconds, ['topic', ...storageLabels.names], seriesMax);
    const ofGroup = ['consumer_group', 'topic'];
    this.#revivedIn = counterTable([...ofGroup, 'revive_message_type', 'put_status'], seriesMax);
    this.#revivedOut = counterTable([...ofGroup, 'queue_id', 'revive_message_type'], seriesMax);
    this.#returned = counterTable([...ofGroup, 'put_status'], seriesMax);
    sources.store.onDispatch((event) => this.#dispatched(event));
  }

  families(): MetricFamily[] {
    const counter = { type: 'counter', help: 'default view for counter.' } as const;
    return [
      { name: 'rocketmq_send_to_dlq_messages_total', ...counter, series: counterSeries(this.#deadLetters) },
      { name: 'rocketmq_timer_enqueue_total', ...counter, series: counterSeries(this.#timed) },
      {
        name: 'rocketmq_delay_message_latency_seconds',
        type: 'histogram',
        help: 'Timer message set latency distribution',
        series: this.#delays.all(),
      },
      { name: 'rocketmq_pop_revive_in_message_total', ...counter, series: counterSeries(this.#revivedIn) },
      { name: 'rocketmq_pop_revive_out_message_total', ...counter, series: counterSeries(this.#revivedOut) },
      { name: 'rocketmq_pop_revive_retry_messages_total', ...counter, series: counterSeries(this.#returned) },
    ];
  }

  #dispatched({ topic, queueId, nextQueueOffset }: DispatchEvent): void {
    const count = this.#counterOf(topic);
    if (count === null) return;
    const record = this.#sources.store.recordAt(topic, queueId, nextQueueOffset - 1);
    if (record !== null) count(decodeRecord(record));
  }

  #counterOf(topic: string): ((message: StoredMessage) => void) | null {
    if (topic === WHEEL_TOPIC) return (message) => this.#countTimerMessage(message);
    if (!this.#sources.isMaster()) {
      this.inFlight.clear();
      return null;
    }
    if (topic.startsWith(DLQ_PREFIX)) return (message) => this.#countDeadLetter(message);
    if (topic.startsWith(RETRY_PREFIX)) return (message) => this.#countRevivedMessage(message);
    return topic.startsWith(REVIVE_TOPIC_PREFIX) ? (message) => this.#countReviveDelivery(message) : null;
  }

  #countTimerMessage(message: StoredMessage): void {
    const properties = decodeProperties(message.properties);
    const topic = properties.get(PropertyName.REAL_TOPIC) ?? '';
    const labels = [topic, ...storageLabels.values];
    this.#timed.at(...labels).value++;
    const delayMs = Number(properties.get('TIMER_OUT_MS')) - message.bornTimestamp;
    this.#delays.at(...labels).observe(Math.max(0, Math.trunc(delayMs / 1000)));
    if (!topic.startsWith(REVIVE_TOPIC_PREFIX) || !this.#sources.isMaster()) return;
    const { checkPoint, acknowledgement } = this.#read(message, properties.get(PropertyName.TAGS));
    if (checkPoint !== null) this.inFlight.handedOut(checkPoint);
    if (acknowledgement !== null) this.inFlight.acknowledged(acknowledgement);
    const batch = checkPoint ?? acknowledgement;
    const type = checkPoint === null ? 'ACK' : 'CK';
    if (batch !== null) this.#revivedIn.at(batch.group, batch.topic, type, 'PUT_OK').value++;
  }

  /** Counts a checkpoint or acknowledgement that the timer has delivered to the revive topic. */
  #countReviveDelivery(message: StoredMessage): void {
    const { traffic } = this.#sources;
    traffic.out(message.topic, REVIVE_GROUP, 1, message.size);
    const tag = decodeProperties(message.properties).get(PropertyName.TAGS);
    const { checkPoint, acknowledgement } = this.#read(message, tag);
    if (checkPoint !== null) this.inFlight.returned(checkPoint);
    const batch = checkPoint ?? acknowledgement;
    const type = checkPoint === null ? 'ACK' : 'CK';
    if (batch !== null) this.#revivedOut.at(batch.group, batch.topic, String(message.queueId), type).value++;
  }

  /** Parses a revive message as a checkpoint or an acknowledgement. Both are null if it is malformed. */
  #read({ body }: StoredMessage, tag: string | undefined) {
    const { brokerName } = this.#sources;
    const isCheckPoint = tag === CheckPointTag.CHECK_POINT;
    const checkPoint = isCheckPoint ? readCheckPoint(body, brokerName) : null;
    if (checkPoint !== null) this.#rememberRetryTopics(checkPoint);
    return { checkPoint, acknowledgement: isCheckPoint ? null : readAcknowledgement(body, brokerName) };
  }

  #rememberRetryTopics({ group, topic }: CheckPoint): void {
    const original = originalTopic(topic, group);
    for (const kind of ['1', '2'] as const) this.#owners.set(retryTopic(original, group, kind), [group, original]);
  }

  #countRevivedMessage({ topic, properties }: StoredMessage): void {
    const from = decodeProperties(properties).get(REVIVED_FROM);
    const owner = this.#owners.get(topic);
    if (from === undefined || owner === undefined) return;
    const [group, original] = owner;
    this.#returned.at(group, from.startsWith('0 ') ? original : topic, 'PUT_OK').value++;
  }

  #countDeadLetter({ topic, properties }: StoredMessage): void {
    const { system } = this.#sources;
    const group = topic.slice(DLQ_PREFIX.length);
    const original = decodeProperties(properties).get(PropertyName.RETRY_TOPIC) ?? topic;
    this.#deadLetters.at(original, group, String(system.topic(original) || system.group(group))).value++;
  }
}
