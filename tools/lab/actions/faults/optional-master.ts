import { until } from '../../../base/waiting/until.ts';
import { historiesOf } from '../../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Waits until the log of a returned replica has grown. A replica that may lack messages can also wait for its peers
 * instead: it then responds, while the controllers keep recording no master and count it as dead.
 */
export async function awaitWritesOrNoMaster(trial: Trial, server: PlannedServer, bytes: number): Promise<void> {
  trial.traffic.assertProducing();
  const quietMs = trial.within('quiet').deadlineMs;
  let from: number | undefined;
  let waitsSinceMs = Infinity;
  const look = async () => {
    const { maxOffset } = (await historiesOf(trial, [server]))[0]!;
    const { masterAddress, inSyncReplicas } = await trial.record();
    const waits = !masterAddress && !inSyncReplicas.some(({ alive }) => alive);
    waitsSinceMs = waits ? Math.min(waitsSinceMs, Date.now()) : Infinity;
    from ??= maxOffset;
    return { grown: maxOffset - from, declines: Date.now() - waitsSinceMs >= quietMs };
  };
  const { declines } = await until(
    `the log of ${server.name} grows, or the group stays without a master`,
    look,
    (seen) => seen.declines || seen.grown >= bytes,
    trial.within('online'),
    ({ grown }) => `it grew by ${grown} bytes`,
  );
  if (declines) trial.observe('declined', server.name, `${server.name} waits for another replica before it leads`);
}
