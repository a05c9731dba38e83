import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { type Violation, violationsFromRows } from '../../judge/history/ledger.ts';
import {
  controllersOf,
  currentSettings,
  isRunning,
  type WatchedGroup,
  type WatchedServer,
} from '../group/watched-group.ts';
import { committedLogOf, firstConflictingIndex, firstDifferingIndex, raftLogOf } from './raft-logs.ts';
import { createProbeResult } from '../../judge/probes.ts';

/**
 * The delay before the logs are read a second time. DLedger can rewrite a committed entry when it truncates the log
 * after that entry, so a conflict counts only if both reads show it.
 */
const rereadMs = 200;

/**
 * Finds running controllers of one group whose logs conflict or do not converge. A later leader would then decide from
 * a different history.
 */
export async function divergentControllers(watched: WatchedGroup): Promise<Violation[]> {
  const groups = runningGroups(watched);
  if (groups.length === 0 || watched.brokenLinks.length > 0) return [];
  let seen: object[] = [];
  const look = async () => {
    const logs = groups.map((members) =>
      members.map((server) => ({ name: server.name, log: raftLogOf(currentSettings(server)) })),
    );
    const hasDecided = watched.roles === 'elected' && !watched.epochsSinceMs;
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
    return { seen, conflicts: seen.length === 0 ? [] : await conflictingControllers(watched) };
  };
  try {
    const isDecided = (now: Awaited<ReturnType<typeof look>>) => now.seen.length === 0 || now.conflicts.length > 0;
    return (await until('every controller has the same log', look, isDecided, { deadlineMs: watched.deadlines.switch }))
      .conflicts;
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    return violationsFromRows('controller-log', seen, 'pairs of running controllers do not converge on the same log');
  }
}

/**
 * Finds running controllers that have committed different entries at one index. No delay or partition can cause that.
 */
export async function conflictingControllers(watched: WatchedGroup): Promise<Violation[]> {
  // Skip the check if a controller's data was deleted, because Raft guarantees nothing once a member has lost its log.
  if (controllersOf(watched).some(({ isWiped }) => isWiped)) return [];
  const look = () => runningGroups(watched).flatMap((members) => conflictsIn(members));
  const first = look();
  if (first.length > 0) await delay(rereadMs);
  const lasting =
    first.length === 0 ? [] : look().filter((row) => first.some((earlierRow) => isDeepStrictEqual(earlierRow, row)));
  const hasPair = runningGroups(watched).some(({ length }) => length > 1);
  return [...watched.history.record(createProbeResult('raft-logs', hasPair, lasting)).violations];
}

function conflictsIn(members: readonly WatchedServer[]): object[] {
  if (members.length < 2) return [];
  const logs = members.map((server) => ({ name: server.name, log: committedLogOf(currentSettings(server)) }));
  return logs.flatMap((log, i) =>
    logs.slice(i + 1).flatMap((other) => {
      const index = firstConflictingIndex(log.log, other.log);
      return index === null ? [] : [{ controllers: `${log.name} and ${other.name}`, differAtIndex: index }];
    }),
  );
}

function runningGroups(watched: WatchedGroup): WatchedServer[][] {
  const running = controllersOf(watched).filter(isRunning);
  const withDLedger = running.filter((server) => currentSettings(server).controllerType !== 'jRaft');
  return [...Map.groupBy(withDLedger, (server) => currentSettings(server).controllerDLegerGroup).values()];
}

export function whyLogsAreNotCompared(watched: WatchedGroup): string | null {
  if (watched.brokenLinks.length > 0) return 'the network still has a fault';
  return runningGroups(watched).every(({ length }) => length < 2)
    ? 'fewer than two run whose logs the lab can read'
    : null;
}
