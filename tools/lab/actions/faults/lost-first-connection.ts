import { assertStayOutsideSet, awaitListed } from '../../assertions/roles/sync-state-set.ts';
import { ControllerRecordCheck } from '../../assertions/controllers/controller-record.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Starts a broker while its replication traffic is dropped, and then heals the link. The broker therefore copies its
 * first bytes on a later connection. Its other requests pass, because it may need them before it sends a handshake.
 */
export async function startWithLostConnection(trial: Trial, broker: PlannedServer): Promise<void> {
  await trial.with(ControllerRecordCheck).rememberBeforeFault();
  const link = trial.cluster.link(broker.name, (await trial.master()).name);
  await link.drop('replication');
  await trial.cluster.mend(broker);
  await awaitListed(trial, [broker]);
  await assertStayOutsideSet(trial, [broker]);
  await link.heal();
}
