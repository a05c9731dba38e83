import { ConditionFailure, ScenarioError } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { OutcomeKind } from '../../judge/history/ledger.ts';
import { unawaitedSlaveText } from '../../settings/step-traits.ts';
import type { Trial } from '../../trial/trial.ts';
import { groupDurabilitySettings } from './durability.ts';

/**
 * Runs a check that expects a faulty slave to hold up sends. If the check fails and the settings tell the master to
 * wait for no slave, it throws `ScenarioError`, because the scenario is wrong and not the server.
 */
export async function runCheckNeedingSyncSlave(trial: Trial, check: () => Promise<unknown>): Promise<void> {
  try {
    await check();
  } catch (thrown) {
    const master = trial.cluster.observer.lastListed(trial.group);
    if (!(thrown instanceof ConditionFailure) || master === null) throw thrown;
    if (!hasOnlyFaultySlaves(trial, master) || awaitsSlave(trial, master)) throw thrown;
    throw new ScenarioError(unawaitedSlaveText(master, trial.mode));
  }
}

/**
 * Runs a check that expects a send outcome. If only a slave can cause that outcome, the check runs through
 * `runCheckNeedingSyncSlave`.
 */
export async function runSendOutcomeCheck(
  trial: Trial,
  outcome: OutcomeKind,
  check: (trial: Trial, outcome: OutcomeKind) => Promise<unknown>,
): Promise<void> {
  await (isOutcomeOfSlave(outcome)
    ? runCheckNeedingSyncSlave(trial, () => check(trial, outcome))
    : check(trial, outcome));
}

export const isOutcomeOfSlave = (outcome: string): boolean =>
  outcome === 'FLUSH_SLAVE_TIMEOUT' || outcome === 'SLAVE_NOT_AVAILABLE';

function hasOnlyFaultySlaves(trial: Trial, master: string): boolean {
  const { open } = trial.faults;
  return open.length > 0 && open.every((server) => trial.isReplica(server) && server.name !== master);
}

function awaitsSlave(trial: Trial, master: string): boolean {
  if (trial.mode === 'dledger') return true;
  const server = trial.replicas.find(({ name }) => name === master)!;
  const { minInSyncReplicas = 1 } = trial.cluster.settingsOverTime(server).at(-1)!;
  const {
    brokerRole,
    allAckInSyncStateSet,
    inSyncReplicas = 1,
  } = groupDurabilitySettings(trial).brokers.get(master)!.at(-1)!;
  if (trial.mode === 'fixed') return brokerRole === 'SYNC_MASTER' && Number(inSyncReplicas) > 1;
  return isSettingTrue(allAckInSyncStateSet) || Number(inSyncReplicas) > 1 || Number(minInSyncReplicas) > 1;
}
