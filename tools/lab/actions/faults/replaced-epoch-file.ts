import { writeFileSync } from 'node:fs';
import { epochFileOf } from '../../assertions/replication/epoch-file.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { injectFault, isAlive } from './faults.ts';

/** The texts of epoch files, by their phrase in a step. A checksum of 0 is not verified. */
export const replacementEpochFiles = {
  'an empty epoch file': '',
  'the epoch file of another log': '1\n0\n1-1\n',
};

/** Stops a broker, overwrites its epoch file and the backup, and starts it again. */
export async function restartWithEpochFile(trial: Trial, server: PlannedServer, text: string): Promise<void> {
  if (isAlive(trial, server)) await injectFault(trial, server, 'terminated');
  for (const suffix of ['', '.bak']) writeFileSync(epochFileOf(trial, server) + suffix, text);
  trial.hasDamagedEpochFile = true;
  await trial.cluster.mend(server);
}
