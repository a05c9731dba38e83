// Describes why a lost master has no successor, as fields of the failure.
import type { ReplicasInfoResponse } from '../../../../reference-impl/client/controller-calls.ts';
import type { FailureFields } from '../../../base/failure.ts';
import type { Trial } from '../../trial/trial.ts';

export async function observeElection(trial: Trial): Promise<FailureFields> {
  const lostAddress = trial.cluster.addressOf(trial.faults.lostMaster.server);
  const fields = electionFields(await trial.record(), lostAddress);
  const lastSend = trial.hasTraffic ? trial.traffic.ledger.attempts.at(-1)?.outcome : undefined;
  return lastSend === undefined ? fields : { ...fields, lastSend };
}

/**
 * Returns whom the controllers have as master, whether they count the lost master as alive, and the best of the other
 * replicas that they count as alive.
 */
export function electionFields(record: ReplicasInfoResponse, lostAddress: string): FailureFields {
  const inSync = record.inSyncReplicas.filter(({ alive }) => alive).map(({ brokerAddress }) => brokerAddress);
  const outOfSync = record.notInSyncReplicas.filter(({ alive }) => alive).map(({ brokerAddress }) => brokerAddress);
  const isOther = (address: string): boolean => address !== lostAddress;
  const recordedMaster = !record.masterAddress ? 'none' : isOther(record.masterAddress) ? 'another' : 'lost master';
  const lostMaster = [...inSync, ...outOfSync].includes(lostAddress) ? 'alive' : 'dead';
  const candidate = inSync.some(isOther) ? 'in sync' : outOfSync.some(isOther) ? 'out of sync' : 'none';
  return { recordedMaster, lostMaster, candidate };
}
