import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { ClusterServer } from '../cluster/cluster-server.ts';
import type { Trial } from '../trial/trial.ts';

/**
 * Waits for the route of a master that nothing keeps from registering. The audit leaves most checks out for a group
 * without a listed master, so a missing route must not pass for a missing master.
 */
export async function awaitRouteOfHealthyMaster(trial: Trial): Promise<void> {
  const { cluster, faults, group, observer } = trial;
  const isHealthy = (server: ClusterServer) => server.isRunning && !faults.open.includes(server);
  const namesrvs = trial.servers.filter(({ role }) => role === 'namesrv');
  if (!namesrvs.every(isHealthy) || cluster.network.allLinks.some(({ fault }) => fault !== 'none')) return;
  const unlistedMaster = async () => {
    if ((await observer.master(group).catch(ignoreUnlessLabBug)) !== null) return null;
    const master = await actingMaster(trial, isHealthy).catch(ignoreUnlessLabBug);
    return master?.name ?? null;
  };
  await until(
    'a NameServer lists the running master',
    unlistedMaster,
    (name) => name === null,
    trial.within('online'),
    (name) => `it did not list ${name}`,
  );
}

/** The healthy replica that is master by its file, or that has taken the role which the controllers gave it. */
async function actingMaster(
  trial: Trial,
  isHealthy: (server: ClusterServer) => boolean,
): Promise<ClusterServer | undefined> {
  if (trial.mode === 'fixed') return trial.replicas.slice(0, 1).find(isHealthy);
  if (!trial.isElected) return undefined;
  const record = await trial.observer.record(trial.group);
  const elected = trial.replicas.filter(isHealthy).find(({ address }) => address === record?.masterAddress);
  if (elected === undefined) return undefined;
  // Without a notification, a broker learns of its election only at its next poll.
  const { epochList } = await trial.observer.epochs(elected.name);
  return epochList.at(-1)?.epoch === record?.masterEpoch ? elected : undefined;
}
