import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';
import { awaitFailover } from './masters.ts';
import { syncStateSetNames } from './sync-state-set.ts';

/**
 * Waits for a failover if the SyncStateSet has another running member. Used when the master fails while the set is
 * changing.
 */
export async function awaitFailoverIfPossible(trial: Trial): Promise<void> {
  const { server: lost } = trial.faults.lostMaster;
  const members = await until(
    'the controllers report the SyncStateSet',
    () => syncStateSetNames(trial),
    () => true,
    trial.within('switch'),
  );
  if (trial.running.some((server) => server !== lost && members.includes(server.name))) await awaitFailover(trial);
  else trial.observe('switches', false, `no replica can take over: the SyncStateSet is ${members.join(', ')}`);
}
