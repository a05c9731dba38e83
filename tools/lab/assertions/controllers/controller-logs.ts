import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { type Violation, violationsOf } from '../../judge/history/ledger.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { committedLogOf, firstConflict, firstDifference, raftLogOf } from './raft-logs.ts';
import { probeOf } from '../../judge/probes.ts';

/** DLedger can rewrite a committed entry when it truncates after it, so a conflict counts only if a later read repeats it. */
const rereadMs = 200;

/**
 * Finds running controllers of one group whose logs conflict or do not converge. A later leader would then decide from a
 * different history.
 */
export async function divergentControllers(trial: Trial): Promise<Violation[]> {
  const groups = runningGroups(trial);
  if (groups.length === 0 || trial.cluster.links.some(({ fault }) => fault !== 'none')) return [];
  let seen: object[] = [];
  const look = async () => {
    const logs = groups.map((members) =>
      members.map((server) => ({ name: server.name, log: raftLogOf(trial, server) })),
    );
    const hasDecided = trial.isElected && trial.epochsSinceMs === 0;
    if (hasDecided && logs.flat().every(({ log }) => log.length === 0))
      throw new Inconclusive(
        'No controller has DLedger index files below its controllerStorePath. If the target keeps none, remove dledger-index-files from its capabilities.',
      );
    seen = logs.flatMap(([first, ...others]) =>
      others.flatMap(({ name, log }) => {
        const index = firstDifference(first!.log, log);
        return index === null ? [] : [{ controllers: `${first!.name} and ${name}`, differAtIndex: index }];
      }),
    );
    return { seen, conflicts: seen.length === 0 ? [] : await conflictingControllers(trial) };
  };
  try {
    const isDecided = (now: Awaited<ReturnType<typeof look>>) => now.seen.length === 0 || now.conflicts.length > 0;
    return (await until('every controller has the same log', look, isDecided, trial.within('switch'))).conflicts;
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    return violationsOf('controller-log', seen, 'pairs of running controllers do not converge on the same log');
  }
}

/** Finds running controllers that have committed different entries at one index. No delay or partition can cause that. */
export async function conflictingControllers(trial: Trial): Promise<Violation[]> {
  // Raft's guarantee ends when a member loses its log.
  if (trial.controllers.some(({ name }) => trial.wiped.has(name))) return [];
  const look = () => runningGroups(trial).flatMap((members) => conflictsIn(trial, members));
  const first = look();
  if (first.length > 0) await delay(rereadMs);
  const lasting = first.length === 0 ? [] : look().filter((row) => first.some((one) => isDeepStrictEqual(one, row)));
  const hasPair = runningGroups(trial).some(({ length }) => length > 1);
  return [...trial.history.record(probeOf('raft-logs', hasPair, lasting)).violations];
}

function conflictsIn(trial: Trial, members: readonly PlannedServer[]): object[] {
  if (members.length < 2) return [];
  const logs = members.map((server) => ({ name: server.name, log: committedLogOf(trial, server) }));
  return logs.flatMap((one, i) =>
    logs.slice(i + 1).flatMap((other) => {
      const index = firstConflict(one.log, other.log);
      return index === null ? [] : [{ controllers: `${one.name} and ${other.name}`, differAtIndex: index }];
    }),
  );
}

function runningGroups({ cluster }: Trial): PlannedServer[][] {
  const running = cluster.running('controller').filter((server) => cluster.configOf(server).controllerType !== 'jRaft');
  return [...Map.groupBy(running, (server) => cluster.configOf(server).controllerDLegerGroup).values()];
}
