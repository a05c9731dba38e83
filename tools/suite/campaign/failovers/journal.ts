// <campaign folder>/failovers.ndjson: each line is a `MeasuredCluster` of `campaign --failovers`.
import { appendFileSync, existsSync, truncateSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Build } from '../../../model/known-issues/builds.ts';
import type { FailoverRecord } from '../../../model/known-issues/failovers.ts';
import { readJsonLines } from '../../report/evidence.ts';
import type { RunOrigin } from '../../report/origin.ts';
import { migrateMeasuredCluster } from '../migration/journal.ts';
import type { FailoverMeasurement } from './measurements.ts';

export interface MeasuredCluster {
  readonly started: string;
  readonly origin: RunOrigin;
  readonly events: readonly FailoverMeasurement[];
}

const fileIn = (folder: string) => path.join(folder, 'failovers.ndjson');

export function readMeasuredClusters(folder: string): MeasuredCluster[] {
  return readJsonLines<MeasuredCluster>(fileIn(folder)).map(migrateMeasuredCluster);
}

export function addMeasuredCluster(folder: string, cluster: MeasuredCluster): void {
  const file = fileIn(folder);
  // A killed process may have left a partial last line.
  if (existsSync(file)) truncateSync(file, readFileSync(file).lastIndexOf('\n') + 1);
  appendFileSync(file, `${JSON.stringify(cluster)}\n`);
}

export function clusterFailovers(
  { started, origin, events }: MeasuredCluster,
  { release }: Pick<Build, 'release'>,
): FailoverRecord[] {
  const { fixes, patches, series, seed, hardware, commit } = origin;
  const build = { release, fixes: fixes && [...fixes], patches: patches && [...patches], series };
  return events.map((event) => Object.assign({}, build, event, { started, seed, hardware, commit }));
}
