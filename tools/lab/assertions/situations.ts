// Checks preconditions that a scenario's steps cannot guarantee. If a precondition is not met, a pass would prove
// nothing, so the scenario is inconclusive.
import { Inconclusive, Unsupported } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { Trial } from '../trial/trial.ts';
import { keysInBrokerLog } from './messages/master-read.ts';
import { syncStateSetNames } from './roles/sync-state-set.ts';

export function assertPreconditionReached(hasArisen: boolean, instead: string): void {
  if (!hasArisen) throw new Inconclusive(`The scenario did not reach its situation: ${instead}.`, { id: 'situation' });
}

export async function assumeFirstEpoch(trial: Trial): Promise<void> {
  const { masterEpoch } = await until(
    'the controllers answer',
    () => trial.record(),
    () => true,
    trial.within('switch'),
  );
  assertPreconditionReached(masterEpoch === 1, `an election began epoch ${masterEpoch}`);
}

export async function assumeInSyncStateSet(trial: Trial, { name }: PlannedServer): Promise<void> {
  const members = await until(
    'the controllers answer',
    () => syncStateSetNames(trial),
    () => true,
    trial.within('switch'),
  );
  assertPreconditionReached(members.includes(name), `${name} had left the SyncStateSet`);
}

/**
 * Throws `Inconclusive` unless `longer` has a message that `shorter` lacks. The logs are read from disk, so the
 * replicas may be down.
 */
export function assumeLongerLog(trial: Trial, longer: PlannedServer, shorter: PlannedServer): void {
  const more = keysInBrokerLog(trial, longer);
  const fewer = keysInBrokerLog(trial, shorter);
  if (more === null || fewer === null) throw new Unsupported('The commit logs of this target cannot be read.');
  assertPreconditionReached(!more.isSubsetOf(fewer), `${shorter.name} had every message of ${longer.name}`);
}
