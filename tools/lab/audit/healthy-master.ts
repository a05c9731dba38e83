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
  const poll = async () => {
    const listed = await observer.master(group).catch(ignoreUnlessLabBug);
    return listed === null ? await appointedMaster(trial) : undefined;
  };
  await until(
    'a NameServer lists the running master',
    poll,
    (unlisted) => unlisted === undefined || !isHealthy(unlisted),
    trial.within('online'),
    (unlisted) => `it did not list ${unlisted!.name}`,
  );
}

/** The replica that is master by its file, or by the controllers' record. */
async function appointedMaster(trial: Trial): Promise<ClusterServer | undefined> {
  if (trial.mode === 'fixed') return trial.replicas[0];
  if (!trial.isElected) return undefined;
  const record = await trial.observer.record(trial.group).catch(ignoreUnlessLabBug);
  return trial.replicas.find(({ address }) => address === record?.masterAddress);
}
