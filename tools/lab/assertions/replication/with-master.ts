// Helpers for the server states that compare replicas. Each comparison includes the master, so that no replica is
// compared only with itself, or with another replica that is just as wrong.
import { Inconclusive } from '../../../base/errors.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { isTakenDown, takenDownError } from '../../trial/taken-down.ts';
import type { Trial } from '../../trial/trial.ts';
import { resolveOneServer } from '../../trial/who.ts';
import type { ServerStateCheck } from '../server-state.ts';
import { awaitCopiedLog } from './log-files.ts';
import { assertLogsConverge } from './replica-logs.ts';

type Servers = readonly PlannedServer[];

/**
 * Wraps `compare` so that it receives the master in addition to the running servers that the step names. The wrapper
 * throws `Inconclusive` if that leaves fewer than two replicas.
 */
export function comparedWithMaster(compare: ServerStateCheck): ServerStateCheck {
  return async (trial, subjects) => {
    const namesAll = trial.running.every((replica) => subjects.includes(replica));
    const wanted = namesAll ? subjects : [...subjects, await resolveOneServer(trial, 'the master')];
    const compared = trial.running.filter((replica) => wanted.includes(replica));
    if (compared.length < 2)
      throw new Inconclusive(
        `Nothing was compared: of the replicas that this step names and the master, only ${compared[0]?.name ?? 'none'} runs.`,
      );
    await compare(trial, compared);
  };
}

/** Waits until the logs of the named slaves are as long as the master's log is now. */
export async function awaitMastersLog(trial: Trial, subjects: Servers): Promise<void> {
  const master = await resolveOneServer(trial, 'the master');
  if (isTakenDown(trial, master)) throw takenDownError(master);
  for (const slave of subjects) if (slave !== master) await awaitCopiedLog(trial, slave);
}

/**
 * Stops the producers, and waits until the named replicas have the master's log. In controller mode, it also compares
 * the logs of all replicas that have no fault.
 */
export async function assertCaughtUp(trial: Trial, subjects: Servers): Promise<void> {
  if (!trial.isElected) {
    await trial.traffic.stopProducing();
    return await awaitMastersLog(trial, subjects);
  }
  const isSound = (replica: PlannedServer) => !isTakenDown(trial, replica) && !trial.faults.open.includes(replica);
  await assertLogsConverge(trial, [...subjects, ...trial.replicas.filter(isSound)]);
}
