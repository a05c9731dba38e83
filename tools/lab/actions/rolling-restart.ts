import { ControllerRecordCheck } from '../assertions/controllers/controller-record.ts';
import { OutageMeter } from '../assertions/messages/outage-meter.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { awaitListedAsMaster } from '../assertions/roles/masters.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { Trial } from '../trial/trial.ts';
import { injectFault } from './faults/faults.ts';

/**
 * Performs a rolling restart: restarts each slave, elects one of them if the group has controllers, and restarts the
 * former master. After each action it waits until the group is in sync.
 */
export async function restartOneByOne(trial: Trial): Promise<void> {
  const master = await trial.master();
  const slaves = await trial.slaves();
  const restart = async (server: PlannedServer) => {
    await injectFault(trial, server, 'terminated', false);
    await trial.cluster.mend(server);
    await awaitGroupOnline(trial);
  };
  trial.with(OutageMeter).beginSeries();
  for (const slave of slaves) await restart(slave);
  const next = slaves.find((slave) => trial.electable.includes(slave));
  if (trial.isElected && next !== undefined) {
    await trial.with(ControllerRecordCheck).moveMaster(next);
    await awaitListedAsMaster(trial, next);
    await awaitGroupOnline(trial);
  }
  await restart(master);
}
