import type { Histogram } from '../../metrics/histogram.ts';
import type { MetricFamily } from '../../metrics/families.ts';
import { type CounterValue, counterSeries, counterTable, histogramTable } from '../../metrics/series-table.ts';
import { DLQ_PREFIX, RETRY_PREFIX } from '../topics/topic-name.ts';
import { type MessageType, messageTypes } from './message-type.ts';
import type { SystemNameClassifier } from './system-names.ts';

interface In {
  readonly messages: CounterValue;
  readonly bytes: CounterValue;
  readonly sizes: Histogram;
}
type Out = Pick<In, 'messages' | 'bytes'>;

const sizeBounds = [1024, 4096, 524_288, 1_048_576, 2_097_152, 4_194_304];
const inLabels = ['topic', 'message_type', 'is_system'];
const outLabels = ['topic', 'consumer_group', 'is_system'];

/**
 * Counters of incoming and outgoing messages. They are updated for every message, so an update is limited to two
 * lookups and a few additions.
 */
export class TrafficMetrics {
  readonly #system: SystemNameClassifier;
  readonly #messagesIn;
  readonly #bytesIn;
  readonly #sizes;
  readonly #messagesOut;
  readonly #bytesOut;
  readonly #popMessages;
  readonly #popBytes;
  readonly #in = new Map<string, (In | undefined)[]>();
  readonly #out = new Map<string, Map<string, Out>>();

  constructor(system: SystemNameClassifier, seriesMax: number) {
    this.#system = system;
    this.#messagesIn = counterTable(inLabels, seriesMax);
    this.#bytesIn = counterTable(inLabels, seriesMax);
    this.#sizes = histogramTable(sizeBounds, inLabels, seriesMax);
    this.#messagesOut = counterTable(outLabels, seriesMax);
    this.#bytesOut = counterTable(outLabels, seriesMax);
    const popLabels = [...outLabels, 'is_retry'];
    this.#popMessages = counterTable(popLabels, seriesMax);
    this.#popBytes = counterTable(popLabels, seriesMax);
  }

  in(topic: string, type: MessageType, count: number, bytes: number): void {
    const { messages, bytes: total, sizes } = this.#in.get(topic)?.[type] ?? this.#openIn(topic, type);
    messages.value += count;
    total.value += bytes;
    sizes.observe(Math.floor(bytes / count));
  }

  out(topic: string, group: string, count: number, bytes: number): void {
    const { messages, bytes: total } = this.#out.get(topic)?.get(group) ?? this.#openOut(topic, group);
    messages.value += count;
    total.value += bytes;
  }

  popped(topic: string, group: string, isRetry: boolean, count: number, bytes: number): void {
    const labels = [topic, group, this.#isSystem(topic, group), String(isRetry)];
    this.#popMessages.at(...labels).value += count;
    this.#popBytes.at(...labels).value += bytes;
  }

  families(): MetricFamily[] {
    const counter = { type: 'counter', help: 'default view for counter.' } as const;
    return [
      { name: 'rocketmq_messages_in_total', ...counter, series: counterSeries(this.#messagesIn) },
      { name: 'rocketmq_throughput_in_total', ...counter, series: counterSeries(this.#bytesIn) },
      { name: 'rocketmq_message_size', type: 'histogram', help: 'Incoming messages size', series: this.#sizes.all() },
      {
        name: 'rocketmq_messages_out_total',
        ...counter,
        series: [...counterSeries(this.#messagesOut), ...counterSeries(this.#popMessages)],
      },
      {
        name: 'rocketmq_throughput_out_total',
        ...counter,
        series: [...counterSeries(this.#bytesOut), ...counterSeries(this.#popBytes)],
      },
    ];
  }

  #openIn(topic: string, type: MessageType): In {
    const labels = [topic, messageTypes[type], String(this.#system.topic(topic))];
    const opened = {
      messages: this.#messagesIn.at(...labels),
      bytes: this.#bytesIn.at(...labels),
      sizes: this.#sizes.at(...labels),
    };
    const types = this.#in.get(topic) ?? [];
    types[type] = opened;
    this.#in.set(topic, types);
    return opened;
  }

  #openOut(topic: string, group: string): Out {
    const labels = [topic, group, this.#isSystem(topic, group)];
    const opened = { messages: this.#messagesOut.at(...labels), bytes: this.#bytesOut.at(...labels) };
    const groups = this.#out.get(topic) ?? new Map<string, Out>();
    groups.set(group, opened);
    this.#out.set(topic, groups);
    return opened;
  }

  #isSystem(topic: string, group: string): string {
    return String(this.#system.topic(topic) || this.#system.group(group));
  }
}

/** Whether a topic is a group's retry or dead-letter topic, which send and pull metrics exclude. */
export function isRetryOrDlqTopic(topic: string): boolean {
  return topic.startsWith(RETRY_PREFIX) || topic.startsWith(DLQ_PREFIX);
}
