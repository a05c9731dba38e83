// The broker's Prometheus metrics, named and labelled as in 5.3.3 (`golden/broker/metrics-5.3.3.txt`). They come from
// three kinds of module in this folder:
// - `requests`, `traffic` and `outcomes` count each request and message.
// - `log-events` derives metrics from the queues of internal topics.
// - `gauges`, `consumer-lag` and `client-connections` compute their values on each scrape.
import { assert } from '../../base/assert.ts';
import type { Release } from '../../base/release.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { PropertyName, findProperty, propertyPattern } from '../../message/properties.ts';
import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { type MetricFamily, type Labels, prometheusText } from '../../metrics/families.ts';
import { configuredLabels } from '../../metrics/labels.ts';
import { counterSeries, counterTable } from '../../metrics/series-table.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import type { MessageStore } from '../../store/types.ts';
import type { Broker } from '../broker.ts';
import type { StatsListener } from '../stats/broker-stats.ts';
import { SCHEDULE_TOPIC } from '../topics/topic-name.ts';
import { clientConnectionMetrics } from './client-connections.ts';
import { consumerLagMetrics } from './consumer-lag.ts';
import { withAppendListener } from './counted-store.ts';
import { brokerGauges } from './gauges.ts';
import { InternalTopicMetrics } from './log-events.ts';
import { DELAY_MESSAGE_TYPE, messageTypeOf } from './message-type.ts';
import { OutcomeMetrics } from './outcomes.ts';
import { RequestMetrics } from './requests.ts';
import { storageLabels } from './storage-labels.ts';
import { type SystemNameClassifier, createSystemNameClassifier } from './system-names.ts';
import { isRetryOrDlqTopic, TrafficMetrics } from './traffic.ts';
import type { ExportedMetrics } from './types.ts';

export interface MetricsSources {
  readonly config: Readonly<BrokerConfig>;
  readonly store: MessageStore;
  readonly isMaster: () => boolean;
}

const sends: ReadonlySet<number> = new Set([
  RequestCode.SEND_MESSAGE,
  RequestCode.SEND_MESSAGE_V2,
  RequestCode.SEND_BATCH_MESSAGE,
]);
const realTopic = propertyPattern(PropertyName.REAL_TOPIC);

/** Creates the broker's metrics, or returns null if the Prometheus exporter is not enabled. */
export function brokerMetrics(release: Release, sources: MetricsSources): BrokerMetrics | null {
  return release === 'new' && sources.config.metricsExporterType === 'PROM' ? new BrokerMetrics(sources) : null;
}

export class BrokerMetrics implements StatsListener, ExportedMetrics {
  readonly requests: RequestMetrics;
  /** Store wrappers that count the messages delivered by the schedule and timer services. */
  readonly scheduleStore: MessageStore;
  readonly timerStore: MessageStore;
  readonly #labels: Labels;
  readonly #seriesMax: number;
  readonly #system: SystemNameClassifier;
  readonly #traffic: TrafficMetrics;
  readonly #outcomes: OutcomeMetrics;
  readonly #events: InternalTopicMetrics;
  readonly #delivered;
  #broker: Broker | null = null;
  /** The result of the current pull, to be counted when its response is sent. */
  readonly #pull = { topic: '', group: '', count: 0, bytes: 0 };

  constructor({ config, store, isMaster }: MetricsSources) {
    const { brokerClusterName, brokerName, metricsOtelCardinalityLimit: seriesMax } = config;
    this.#labels = {
      otel_scope_name: 'broker-meter',
      cluster: brokerClusterName,
      node_type: 'broker',
      node_id: brokerName,
      ...configuredLabels(config),
    };
    this.#seriesMax = seriesMax;
    const system = createSystemNameClassifier(config);
    const traffic = new TrafficMetrics(system, seriesMax);
    this.#system = system;
    this.#traffic = traffic;
    this.#outcomes = new OutcomeMetrics(store, system, seriesMax);
    this.#events = new InternalTopicMetrics({ store, brokerName, isMaster, system, traffic, seriesMax });
    this.#delivered = counterTable(['topic', ...storageLabels.names], seriesMax);
    const pulled = (_: RemotingCommand, response: ResponseInit) => this.#pulled(response);
    this.requests = new RequestMetrics(
      seriesMax,
      new Map([
        ...this.#outcomes.listeners,
        [RequestCode.PULL_MESSAGE, pulled],
        [RequestCode.LITE_PULL_MESSAGE, pulled],
        [
          RequestCode.POP_MESSAGE,
          (request: RemotingCommand, response: ResponseInit) => this.#popped(request, response),
        ],
      ]),
    );
    this.scheduleStore = withAppendListener(store, ({ topic }, { size }) => {
      traffic.out(SCHEDULE_TOPIC, 'SCHEDULE_CONSUMER', 1, size);
      traffic.in(topic, DELAY_MESSAGE_TYPE, 1, size);
    });
    this.timerStore = withAppendListener(store, ({ topic, properties }) => {
      const real = topic === WHEEL_TOPIC ? (findProperty(properties, realTopic) ?? topic) : topic;
      this.#delivered.at(real, ...storageLabels.values).value++;
    });
  }

  /** Sets the broker from which the gauges are read on each scrape. */
  watch(broker: Broker): void {
    this.#broker = broker;
  }

  text(waitingSends: number): string {
    const broker = this.#broker;
    assert(broker !== null, 'metrics before there is a broker');
    const families: MetricFamily[] = [
      ...this.#traffic.families(),
      this.requests.family(),
      ...this.#outcomes.families(),
      ...this.#events.families(),
      {
        name: 'rocketmq_timer_dequeue_total',
        type: 'counter',
        help: 'default view for counter.',
        series: counterSeries(this.#delivered),
      },
      ...[
        ...brokerGauges(broker, waitingSends),
        ...consumerLagMetrics(broker, this.#events.inFlight, this.#system),
        ...clientConnectionMetrics(broker.clients, this.#system),
      ].map((family) => this.#limited(family)),
    ];
    return prometheusText(families, this.#labels);
  }

  /** Counts sent messages. As in Apache RocketMQ, transaction commits and send-backs are not counted. */
  put(topic: string, count: number, bytes: number): void {
    const { current } = this.requests;
    if ((current !== null && !sends.has(current.code)) || isRetryOrDlqTopic(topic)) return;
    this.#traffic.in(topic, messageTypeOf(topic, current), count, bytes);
  }

  got(topic: string, group: string, count: number, bytes: number): void {
    Object.assign(this.#pull, { topic, group, count, bytes });
  }

  missed(): void {
    this.requests.foundNothing = true;
  }

  #pulled({ code }: ResponseInit): void {
    const { topic, group, count, bytes } = this.#pull;
    if (code === ResponseCode.SUCCESS && count > 0 && !isRetryOrDlqTopic(topic))
      this.#traffic.out(topic, group, count, bytes);
    this.#pull.count = 0;
  }

  /**
   * Counts the messages in a POP response. The body holds them in the order given by the header field `msgOffsetInfo`,
   * whose format is `<retry> <queueId> <offset>,…;…`.
   */
  #popped({ extFields }: RemotingCommand, response: ResponseInit): void {
    const { body } = response;
    if (response.code !== ResponseCode.SUCCESS || !body) return;
    const { topic = '', consumerGroup = '' } = extFields ?? {};
    const view = new DataView(body.buffer, body.byteOffset, body.byteLength);
    let at = 0;
    for (const queue of response.extFields?.msgOffsetInfo?.split(';') ?? []) {
      const [retry, , offsets = ''] = queue.split(' ');
      const count = offsets.split(',').length;
      const start = at;
      for (let i = 0; i < count && at + 4 <= body.length; i++) at += view.getInt32(at);
      this.#traffic.popped(topic, consumerGroup, retry !== '0', count, at - start);
    }
  }

  #limited(family: MetricFamily): MetricFamily {
    const { type, series } = family;
    return type === 'histogram' || series.length < this.#seriesMax
      ? family
      : { ...family, series: series.slice(0, this.#seriesMax - 1) };
  }
}
