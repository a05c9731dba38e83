import { assertStayOutsideSet, awaitListed } from '../../assertions/roles/sync-state-set.ts';
import { ControllerRecord } from '../../assertions/controllers/controller-record.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Starts a broker whose first connections to the master carry nothing, so that it copies its first bytes on a later
 * one.
 */
export async function startWithLostConnection(trial: Trial, broker: PlannedServer): Promise<void> {
  await trial.with(ControllerRecord).rememberBeforeFault();
  const link = trial.cluster.link(broker.name, (await trial.master()).name);
  await link.blackhole();
  await trial.cluster.mend(broker);
  await awaitListed(trial, [broker]);
  await assertStayOutsideSet(trial, [broker]);
  await link.heal();
}
