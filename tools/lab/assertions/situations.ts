// Preconditions that a scenario's steps cannot guarantee. Without one, a pass would say nothing, so the scenario is
// inconclusive.
import { Inconclusive, Unsupported } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { Trial } from '../trial/trial.ts';
import { storedKeys } from './messages/master-read.ts';
import { syncStateSetNames } from './roles/sync-state-set.ts';

export function assertSituation(hasArisen: boolean, instead: string): void {
  if (!hasArisen) throw new Inconclusive(`The scenario did not reach its situation: ${instead}.`, { id: 'situation' });
}

export async function assumeFirstEpoch(trial: Trial): Promise<void> {
  const { masterEpoch } = await until(
    'the controllers answer',
    () => trial.record(),
    () => true,
    trial.within('switch'),
  );
  assertSituation(masterEpoch === 1, `an election began epoch ${masterEpoch}`);
}

export async function assumeInSyncStateSet(trial: Trial, { name }: PlannedServer): Promise<void> {
  const members = await until(
    'the controllers answer',
    () => syncStateSetNames(trial),
    () => true,
    trial.within('switch'),
  );
  assertSituation(members.includes(name), `${name} had left the SyncStateSet`);
}

/** Reads the files, so the replicas may be down. */
export function assumeLongerLog(trial: Trial, longer: PlannedServer, shorter: PlannedServer): void {
  const more = storedKeys(trial, longer);
  const fewer = storedKeys(trial, shorter);
  if (more === null || fewer === null) throw new Unsupported('The commit logs of this target cannot be read.');
  assertSituation(!more.isSubsetOf(fewer), `${shorter.name} had every message of ${longer.name}`);
}
