// The controller's metrics, named as by `ControllerMetricsManager` in 5.3.3 (without a prefix):
//   role  active_broker_num{cluster,broker_set}  dledger_disk_usage_bytes
//   request_total{request_type,request_handle_status}  request_latency_microseconds{request_type}
//   dledger_op_total, dledger_op_latency_microseconds{dledger_operation,dLedger_operation_status}
//   election_total{cluster,broker_set,election_result}
// Every sample also has the labels otel_scope_name, address, group, peer_id and those from `metricsLabel`.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { ControllerConfig, ControllerMembers } from '../../config/controller.ts';
import { type Labels, prometheusText, type Series } from '../../metrics/families.ts';
import { configuredLabels } from '../../metrics/labels.ts';
import { counterSeries, counterTable, histogramTable } from '../../metrics/series-table.ts';
import type { RaftStatus } from '../../raft/node.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { ControllerMetrics } from './metrics.ts';
import { requestTypeLabels } from './request-types.ts';

/** Supplies the gauge values at scrape time. */
export interface MetricSources {
  role(): RaftStatus['role'];
  activeBrokers(): readonly { readonly clusterName: string; readonly brokerName: string; readonly count: number }[];
}

/**
 * The values of the `role` gauge, as defined in Apache RocketMQ's source. Release 5.3.3 actually exports each value
 * minus that of FOLLOWER, so its leader shows 1.
 */
const roleValues = { CANDIDATE: 1, FOLLOWER: 2, LEADER: 3 } as const;

const latencyBucketsUs = [1, 10, 100, 1e3, 1e4, 1e5, 1e6].flatMap((unit) => [unit, 3 * unit, 5 * unit]).concat(1e7);
const operationLabelNames = ['dledger_operation', 'dLedger_operation_status'];

export class PrometheusMetrics implements ControllerMetrics {
  readonly #sources: MetricSources;
  readonly #storePath: string;
  readonly #labels: Labels;
  readonly #requests = counterTable(['request_type', 'request_handle_status']);
  readonly #requestLatency = histogramTable(latencyBucketsUs, ['request_type']);
  readonly #appends = counterTable(operationLabelNames);
  readonly #appendLatency = histogramTable(latencyBucketsUs, operationLabelNames);
  readonly #elections = counterTable(['cluster', 'broker_set', 'election_result']);

  constructor(config: ControllerConfig, members: ControllerMembers, sources: MetricSources) {
    this.#sources = sources;
    this.#storePath = config.controllerStorePath;
    this.#labels = {
      otel_scope_name: 'controller',
      address: members.selfAddress,
      group: config.controllerDLegerGroup,
      peer_id: members.selfId,
      ...configuredLabels(config),
    };
  }

  text(): string {
    const singleSeries = (value: number): Series<number>[] => [{ labels: {}, value }];
    const living = this.#sources.activeBrokers().map(({ clusterName, brokerName, count }) => {
      return { labels: { cluster: clusterName, broker_set: brokerName }, value: count };
    });
    return prometheusText(
      [
        { name: 'request_total', type: 'counter', help: 'requests answered', series: counterSeries(this.#requests) },
        {
          name: 'request_latency_microseconds',
          type: 'histogram',
          help: 'time until a request is answered',
          series: this.#requestLatency.all(),
        },
        {
          name: 'dledger_op_total',
          type: 'counter',
          help: 'appends to the Raft log',
          series: counterSeries(this.#appends),
        },
        {
          name: 'dledger_op_latency_microseconds',
          type: 'histogram',
          help: 'time until what was appended to the Raft log is applied',
          series: this.#appendLatency.all(),
        },
        { name: 'election_total', type: 'counter', help: 'elections decided', series: counterSeries(this.#elections) },
        {
          name: 'role',
          type: 'gauge',
          help: '1 candidate, 2 follower, 3 leader',
          series: singleSeries(roleValues[this.#sources.role()]),
        },
        {
          name: 'dledger_disk_usage_bytes',
          type: 'gauge',
          help: 'size of the Raft log',
          series: singleSeries(folderSizeBytes(this.#storePath)),
        },
        { name: 'active_broker_num', type: 'gauge', help: 'living brokers', series: living },
      ],
      this.#labels,
    );
  }

  requested(code: number, elapsedMs: number, outcome: 'success' | 'failed'): void {
    const type = requestTypeLabels[code];
    if (type === undefined) return;
    this.#requests.at(type, outcome).value++;
    if (outcome === 'success') this.#requestLatency.at(type).observe(microseconds(elapsedMs));
  }

  appended(elapsedMs: number, outcome: 'success' | 'failed' | 'timeout'): void {
    this.#appends.at('append', outcome).value++;
    if (outcome === 'success') this.#appendLatency.at('append', outcome).observe(microseconds(elapsedMs));
  }

  elected(clusterName: string, brokerName: string, responseCode: number): void {
    const result = electionResults[responseCode];
    if (result !== undefined) this.#elections.at(clusterName, brokerName, result).value++;
  }
}

const electionResults: Readonly<Record<number, string>> = {
  [ResponseCode.SUCCESS]: 'new_master_elected',
  [ResponseCode.CONTROLLER_MASTER_STILL_EXIST]: 'keep_current_master',
  [ResponseCode.CONTROLLER_MASTER_NOT_AVAILABLE]: 'no_master_elected',
  [ResponseCode.CONTROLLER_ELECT_MASTER_FAILED]: 'no_master_elected',
};

function microseconds(elapsedMs: number): number {
  return Math.round(elapsedMs * 1000);
}

/** Total size in bytes of the files under `folder`. Sparse files count at full size, as in Apache RocketMQ. */
function folderSizeBytes(folder: string): number {
  const files = readdirSync(folder, { withFileTypes: true, recursive: true }).filter((entry) => entry.isFile());
  return files.reduce((sum, { parentPath, name }) => sum + (statSync(join(parentPath, name)).size ?? 0), 0);
}
