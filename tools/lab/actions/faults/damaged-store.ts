// Damages the store of a stopped broker in ways that a machine crash or long operation can.
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ScenarioError } from '../../../base/errors.ts';
import { logFolder } from '../../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { topic, type Trial } from '../../trial/trial.ts';

const segmentName = (offset: number) => String(offset).padStart(20, '0');
const storeOf = ({ cluster }: Trial, server: PlannedServer) => String(cluster.configOf(server).storePathRootDir);

/** Simulates a crash between creating a commit log file and setting its size. */
export function addEmptyLogFile(trial: Trial, server: PlannedServer): void {
  const folder = logFolder(trial, server);
  const last = readdirSync(folder).sort().at(-1);
  const offset = last === undefined ? 0 : Number(last) + statSync(path.join(folder, last)).size;
  writeFileSync(path.join(folder, segmentName(offset)), '');
}

/** Simulates a consume queue whose first file has expired and whose second was never flushed. */
export function addUnwrittenQueueFile(trial: Trial, server: PlannedServer): void {
  const size = Number(trial.cluster.configOf(server).mappedFileSizeConsumeQueue ?? 6_000_000);
  const file = path.join(storeOf(trial, server), 'consumequeue', topic, '99', segmentName(size));
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, '');
  truncateSync(file, size);
}

export function raiseTopicVersion(trial: Trial, server: PlannedServer): void {
  const table = path.join(storeOf(trial, server), 'config/topics.json');
  for (const file of [table, `${table}.bak`].filter(existsSync)) {
    const text = readFileSync(file, 'utf8');
    const raised = text.replace(/("counter":\s*)\d+/, (_, key: string) => `${key}3000000000`);
    if (raised === text && file === table) throw new ScenarioError(`${file} has no version counter.`);
    writeFileSync(file, raised);
  }
}
