import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { type Violation, violationsFromRows } from '../../judge/history/ledger.ts';
import { committedLogOf, firstConflictingIndex, firstDifferingIndex, raftLogOf } from './raft-logs.ts';
import { createProbeResult } from '../../judge/probes.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * The delay before the logs are read a second time. DLedger can rewrite a committed entry when it truncates the log
 * after that entry, so a conflict counts only if both reads show it.
 */
const rereadMs = 200;

/**
 * Finds running controllers of one group whose logs conflict or do not converge. A later leader would then decide from
 * a different history.
 */
export async function divergentControllers(trial: Trial): Promise<Violation[]> {
  const groups = runningGroups(trial);
  if (groups.length === 0 || trial.cluster.brokenLinks.length > 0) return [];
  let seen: object[] = [];
  const look = async () => {
    const logs = groups.map((members) =>
      members.map((server) => ({ name: server.name, log: raftLogOf(server.currentSettings) })),
    );
    const hasDecided = trial.mode === 'elected' && !trial.epochsSinceMs;
    if (hasDecided && logs.flat().every(({ log }) => log.length === 0))
      throw new Inconclusive(
        'No controller has DLedger index files below its controllerStorePath. If the target keeps none, remove dledger-index-files from its capabilities.',
      );
    seen = logs.flatMap(([first, ...others]) =>
      others.flatMap(({ name, log }) => {
        const index = firstDifferingIndex(first!.log, log);
        return index === null ? [] : [{ controllers: `${first!.name} and ${name}`, differAtIndex: index }];
      }),
    );
    return { seen, conflicts: seen.length === 0 ? [] : await conflictingControllers(trial) };
  };
  try {
    const isDecided = (now: Awaited<ReturnType<typeof look>>) => now.seen.length === 0 || now.conflicts.length > 0;
    return (await until('every controller has the same log', look, isDecided, { deadlineMs: trial.deadlines.switch }))
      .conflicts;
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    return violationsFromRows('controller-log', seen, 'pairs of running controllers do not converge on the same log');
  }
}

/**
 * Finds running controllers that have committed different entries at one index. No delay or partition can cause that.
 */
export async function conflictingControllers(trial: Trial): Promise<Violation[]> {
  // Skip the check if a controller's data was deleted, because Raft guarantees nothing once a member has lost its log.
  if (trial.controllers.some(({ isWiped }) => isWiped)) return [];
  const look = () => runningGroups(trial).flatMap((members) => conflictsIn(members));
  const first = look();
  if (first.length > 0) await delay(rereadMs);
  const lasting =
    first.length === 0 ? [] : look().filter((row) => first.some((earlierRow) => isDeepStrictEqual(earlierRow, row)));
  const hasPair = runningGroups(trial).some(({ length }) => length > 1);
  return [...trial.history.record(createProbeResult('raft-logs', hasPair, lasting)).violations];
}

function conflictsIn(members: readonly ClusterServer[]): object[] {
  if (members.length < 2) return [];
  const logs = members.map((server) => ({ name: server.name, log: committedLogOf(server.currentSettings) }));
  return logs.flatMap((log, i) =>
    logs.slice(i + 1).flatMap((other) => {
      const index = firstConflictingIndex(log.log, other.log);
      return index === null ? [] : [{ controllers: `${log.name} and ${other.name}`, differAtIndex: index }];
    }),
  );
}

function runningGroups(trial: Trial): ClusterServer[][] {
  const running = trial.controllers.filter(({ isRunning }) => isRunning);
  const withDLedger = running.filter((server) => server.currentSettings.controllerType !== 'jRaft');
  return [...Map.groupBy(withDLedger, (server) => server.currentSettings.controllerDLegerGroup).values()];
}

export function whyLogsAreNotCompared(trial: Trial): string | null {
  if (trial.cluster.brokenLinks.length > 0) return 'the network still has a fault';
  return runningGroups(trial).every(({ length }) => length < 2)
    ? 'fewer than two run whose logs the lab can read'
    : null;
}
