// Measures what failures cost each changed group before the plan and after it, with the run of `conformance --cluster`.
import path from 'node:path';
import type { Target } from '../../../lab/targets/target.ts';
import { type FailureCost, unmeasuredCost } from '../../../suite/failures/costs.ts';
import {
  type FailureMeasurement,
  type MeasurementOptions,
  measureFailures,
  parallelRows,
} from '../../../suite/failures/measure.ts';
import type { UpgradeInput } from '../site/server.ts';
import type { ComparedSetups, GroupSetup } from './failure-setups.ts';

/** The titles that `conformance --cluster` gives these rows, the slowest first. */
const comparedFailures = ['master disconnected', 'master killed', 'slave killed'] as const;
export type ComparedFailure = (typeof comparedFailures)[number];

/** The subfolder of a rehearsal that has the report and the logs of each measurement. */
export const failureLogsFolder = 'failure-logs';

/** One column of the table. These fields appear in the JSON output. */
export interface ComparedSide extends Pick<GroupSetup, 'mode' | 'replicas' | 'isSynchronous'> {
  readonly release: string;
  /** A failure that was not measured has no entry. */
  readonly costs: Partial<Record<ComparedFailure, FailureCost>>;
}

export interface FailureComparison {
  readonly groups: readonly string[];
  /** Null for a group that the plan adds, and that replaces none. */
  readonly before: ComparedSide | null;
  readonly after: ComparedSide;
}

interface CostOptions extends Omit<MeasurementOptions, 'isOwnServer'>, Pick<UpgradeInput, 'from' | 'to'> {
  readonly evidenceFolder: string;
  /** Returns a target as `--target` would name it. */
  readonly argumentOf: (target: Target) => string;
}

export function compareFailures(
  setups: readonly ComparedSetups[],
  costs: ReadonlyMap<string, ComparedSide['costs']> = new Map(),
): FailureComparison[] {
  const sideOf = ({ key, mode, replicas, isSynchronous, targets: { broker } }: GroupSetup): ComparedSide => ({
    release: broker.rocketmq ?? broker.name,
    mode,
    replicas,
    isSynchronous,
    costs: costs.get(key) ?? {},
  });
  return setups.map(({ groups, before, after }) => ({
    groups,
    before: before && sideOf(before),
    after: sideOf(after),
  }));
}

export async function measureFailureCosts(
  setups: readonly ComparedSetups[],
  options: CostOptions,
): Promise<FailureComparison[]> {
  const { from, to, evidenceFolder, argumentOf } = options;
  const costs = new Map<string, ComparedSide['costs']>();
  const measurements = new Map<string, FailureMeasurement>();
  for (const { key, topology, targets, replicas } of distinctSetups(setups)) {
    const rows = failuresOf(replicas);
    if (typeof topology === 'string') {
      costs.set(key, Object.fromEntries(rows.map((row) => [row, unmeasuredCost(topology)])));
      continue;
    }
    const side = setups.some(({ after }) => after.key === key) ? 'after' : 'before';
    // A list without one generation of RocketMQ would have a default release of it downloaded.
    const other = [from, to].filter(({ release }) => release !== targets.broker.release).slice(0, 1);
    const others = Object.entries(targets).filter(([, target]) => target.name !== targets.broker.name);
    measurements.set(key, {
      topology,
      target: [targets.broker, ...other].map(argumentOf).join(','),
      roles: Object.fromEntries(others.map(([role, target]) => [role, argumentOf(target)])),
      rows,
      folder: path.join(evidenceFolder, failureLogsFolder, `${measurements.size + 1}-${side}`),
    });
  }
  const isOwnServer = from.isReference && to.isReference;
  const measured = await measureFailures([...measurements.values()], { ...options, isOwnServer });
  for (const [i, key] of [...measurements.keys()].entries()) costs.set(key, measured[i]!);
  return compareFailures(setups, costs);
}

/** Estimates how many times the duration of a row the measurements take. */
export function measurementRounds(setups: readonly ComparedSetups[], isOwnServer: boolean): number {
  const distinct = distinctSetups(setups);
  const rows = distinct.flatMap(({ replicas }) => failuresOf(replicas));
  // A disconnected master with a fixed role is observed until the NameServers drop it, which no profile shortens.
  const slowest = distinct.some(({ mode }) => mode === 'fixed') ? 3 : 1;
  return Math.max(slowest, Math.ceil(rows.length / parallelRows(isOwnServer)));
}

export function failuresOf(replicas: number): ComparedFailure[] {
  return comparedFailures.filter((failure) => replicas > 1 || failure !== 'slave killed');
}

function distinctSetups(setups: readonly ComparedSetups[]): GroupSetup[] {
  const all = setups.flatMap(({ before, after }) => (before === null ? [after] : [before, after]));
  return [...new Map(all.map((setup) => [setup.key, setup])).values()];
}
