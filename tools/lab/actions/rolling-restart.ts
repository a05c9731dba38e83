import { ControllerRecord } from '../assertions/controllers/controller-record.ts';
import { OutageMeter } from '../assertions/messages/outage-meter.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { awaitListedAsMaster } from '../assertions/roles/masters.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { Trial } from '../trial/trial.ts';
import { injectFault } from './faults/faults.ts';

/**
 * Restarts each slave, elects one of them if controllers can, and restarts the former master. Each action waits until
 * the group is in sync.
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
    await trial.with(ControllerRecord).moveMaster(next);
    await awaitListedAsMaster(trial, next);
    await awaitGroupOnline(trial);
  }
  await restart(master);
}
