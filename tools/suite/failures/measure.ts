// Measures some rows of the failure table for another command. The rows have only the lab's ordinary producers: stock
// clients and the production workload would double their time.
import { writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import pMap from 'p-map';
import { stringify } from 'yaml';
import { projectRoot } from '../../base/paths/project-root.ts';
import { lockResultFolder } from '../../lab/machine/held-folder.ts';
import { useWatchedScratchFolder } from '../../lab/machine/watcher.ts';
import { readHistory } from '../../lab/run/history-file.ts';
import { readOutage } from '../../lab/run/outage.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import type { RoleTargets } from '../../lab/settings/role.ts';
import type { Topology } from '../../lab/settings/topology.ts';
import { logScreen } from '../conformance/output/screen.ts';
import type { ConformanceRequest } from '../conformance/request.ts';
import { writeReports } from '../report/outputs/write.ts';
import { failureCases } from './cases.ts';
import { type FailureCost, failureCostOf, unmeasuredCost } from './costs.ts';
import { failureCasesFeature, topologyFile } from './feature.ts';
import { withProfileTimeouts } from './input.ts';
import { buildFailureRow } from './rows.ts';
import { runFailureRows, waitingClusters } from './run.ts';

export interface FailureMeasurement {
  /** A cluster with one broker group. */
  readonly topology: Topology;
  /** The values of `--target`, and of the options that give a role another target. */
  readonly target: string;
  readonly roles: RoleTargets;
  /** The titles of the rows, the slowest first. A row that the topology does not have is left out. */
  readonly rows: readonly string[];
  /** A new folder for the report and the servers' logs. */
  readonly folder: string;
}

export interface MeasurementOptions {
  readonly profile: string;
  readonly seed: number;
  readonly isOwnServer: boolean;
  readonly stop: AbortSignal;
  /** Receives the lines that `conformance` would print. */
  readonly say: (line: string) => void;
}

/** How many rows run side by side. An Apache cluster with one server of each role mostly waits, and needs one core. */
export function parallelRows(isOwnServer: boolean): number {
  return isOwnServer ? waitingClusters : availableParallelism();
}

/** Returns the costs of each measurement, by the title of the row. Throws `SetupError`, or the reason of `stop`. */
export async function measureFailures(
  measurements: readonly FailureMeasurement[],
  options: MeasurementOptions,
): Promise<Record<string, FailureCost>[]> {
  const rowsEach = Math.max(...measurements.map(({ rows }) => rows.length));
  const concurrency = Math.max(1, Math.floor(parallelRows(options.isOwnServer) / rowsEach));
  await using resources = new AsyncDisposableStack();
  const temporary = tmpdir();
  resources.defer(() => void (process.env.TMPDIR = temporary));
  resources.use(await useWatchedScratchFolder());
  // A failed run must not end this function while the others still use the scratch folder.
  const settled = await pMap(measurements, (each) => Promise.allSettled([measure(each, options)]), { concurrency });
  return settled.map(([outcome]) => {
    if (outcome.status === 'rejected') throw outcome.reason;
    return outcome.value;
  });
}

async function measure(
  { topology: given, target, roles, rows, folder: place }: FailureMeasurement,
  { profile, seed, isOwnServer, stop, say }: MeasurementOptions,
): Promise<Record<string, FailureCost>> {
  stop.throwIfAborted();
  const topology = withProfileTimeouts(given, readProfile(profile));
  const { group } = topology.brokers[0]!;
  const all = failureCases(topology);
  const cases = rows.flatMap((row) => all.filter(({ title }) => title === row));
  await using held = new AsyncDisposableStack();
  const folder = held.use(await lockResultFolder(place));
  const feature = path.join(place, 'failures.feature');
  writeFileSync(path.join(place, topologyFile(group)), stringify(topology, { aliasDuplicateObjects: false }));
  writeFileSync(feature, failureCasesFeature(cases, { [group]: { workload: [], clients: [], notes: [] } }));
  const request: ConformanceRequest = {
    features: [path.relative(projectRoot, feature)],
    target,
    roles,
    profile,
    seed,
    name: path.basename(place),
    parallel: Math.min(cases.length, parallelRows(isOwnServer)),
    confirm: true,
    skipsEndings: true,
    isGenerated: true,
    guest: null,
    client: null,
    tags: null,
    shard: null,
    labDefect: null,
  };
  const report = await runFailureRows(request, { stop, screen: logScreen(say), verbose: false, held, folder });
  stop.throwIfAborted();
  writeReports(report, [], place);
  const costs = cases.map((failure) => {
    const result = report.scenarios.find(({ name }) => name === failure.title);
    if (result?.evidence == null) return [failure.title, unmeasuredCost(result?.failure ?? 'It has not run.')] as const;
    const evidence = path.join(place, result.evidence);
    const row = buildFailureRow(failure, result, readOutage(evidence));
    return [failure.title, failureCostOf(row, result, readHistory(evidence))] as const;
  });
  return Object.fromEntries(costs);
}
