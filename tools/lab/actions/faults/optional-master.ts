import { until } from '../../../base/waiting/until.ts';
import { fetchEpochHistories } from '../../assertions/replication/replica-logs.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Waits until the log of a restarted replica has grown by `bytes`, or until the group has stayed without a master for
 * the quiet period. The second outcome is valid because a replica that may lack messages can wait for its peers instead
 * of leading. It then responds to requests, while the controllers record no master and count it as dead.
 */
export async function awaitWritesOrNoMaster(trial: Trial, server: PlannedServer, bytes: number): Promise<void> {
  trial.traffic.assertProducing();
  const quietMs = trial.within('quiet').deadlineMs;
  let from: number | undefined;
  let waitsSinceMs = Infinity;
  const look = async () => {
    const { maxOffset } = (await fetchEpochHistories(trial, [server]))[0]!;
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
