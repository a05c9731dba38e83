import { PropertyName, findProperty, propertyPattern } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { SysFlag } from '../../message/types.ts';
import type { MetricFamily } from '../../metrics/families.ts';
import { counterSeries, counterTable, histogramTable } from '../../metrics/series-table.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { MessageStore } from '../../store/types.ts';
import type { ResponseListener } from './measured-connection.ts';
import type { SystemNameClassifier } from './system-names.ts';

const createdMs = [10, 100, 1000, 3000, 5000];
const finishedSeconds = [5, 60, 600, 3600, 43_200, 86_400];
const realTopic = propertyPattern(PropertyName.REAL_TOPIC);

/** Metrics for topic and group creation and for transaction outcomes, derived from responses. */
export class OutcomeMetrics {
  readonly listeners: readonly (readonly [code: number, listener: ResponseListener])[];
  readonly #topics;
  readonly #groups;
  readonly #commits;
  readonly #rollbacks;
  readonly #latency;

  constructor(store: Pick<MessageStore, 'lookMessage'>, system: SystemNameClassifier, seriesMax: number) {
    this.#topics = histogramTable(createdMs, ['invocation_status', 'is_system'], seriesMax);
    this.#groups = histogramTable(createdMs, ['invocation_status'], seriesMax);
    this.#commits = counterTable(['topic'], seriesMax);
    this.#rollbacks = counterTable(['topic'], seriesMax);
    this.#latency = histogramTable(finishedSeconds, ['topic'], seriesMax);
    const topic: ResponseListener = ({ extFields }, { code }, elapsedMs) => {
      this.#topics.at(statusOf(code), String(system.topic(extFields?.topic ?? ''))).observe(elapsedMs);
    };
    const group: ResponseListener = (_, { code }, elapsedMs) => this.#groups.at(statusOf(code)).observe(elapsedMs);
    this.listeners = [
      [RequestCode.UPDATE_AND_CREATE_TOPIC, topic],
      [RequestCode.UPDATE_AND_CREATE_TOPIC_LIST, topic],
      [RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, group],
      [RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST, group],
      [RequestCode.END_TRANSACTION, (request, { code }) => this.#ended(store, request.extFields ?? {}, code)],
    ];
  }

  families(): MetricFamily[] {
    const counter = { type: 'counter', help: 'default view for counter.' } as const;
    return [
      {
        name: 'rocketmq_topic_create_execution_time_milliseconds',
        type: 'histogram',
        help: 'The distribution of create topic time',
        series: this.#topics.all(),
      },
      {
        name: 'rocketmq_consumer_group_create_execution_time_milliseconds',
        type: 'histogram',
        help: 'The distribution of create subscription time',
        series: this.#groups.all(),
      },
      { name: 'rocketmq_commit_messages_total', ...counter, series: counterSeries(this.#commits) },
      { name: 'rocketmq_rollback_messages_total', ...counter, series: counterSeries(this.#rollbacks) },
      {
        // Despite its name, this histogram is in seconds.
        name: 'rocketmq_finish_message_latency_milliseconds',
        type: 'histogram',
        help: 'Transaction finish latency',
        series: this.#latency.all(),
      },
    ];
  }

  #ended(store: Pick<MessageStore, 'lookMessage'>, fields: Readonly<Record<string, string>>, code: number): void {
    const record = code === ResponseCode.SUCCESS ? store.lookMessage(Number(fields.commitLogOffset)) : null;
    if (record === null) return;
    const { properties, bornTimestamp } = decodeRecord(record);
    const topic = findProperty(properties, realTopic) ?? '';
    if (Number(fields.commitOrRollback) === SysFlag.TRANSACTION_COMMIT) {
      this.#commits.at(topic).value++;
      this.#latency.at(topic).observe(Math.max(0, Math.trunc((Date.now() - bornTimestamp) / 1000)));
    } else this.#rollbacks.at(topic).value++;
  }
}

function statusOf(code: number): string {
  return code === ResponseCode.SUCCESS ? 'success' : 'failure';
}
