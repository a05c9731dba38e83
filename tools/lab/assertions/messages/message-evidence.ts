import { MASTER_ID } from '../../../../reference-impl/remoting/bodies/broker-data.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import { acknowledgedOf } from '../../judge/invariants/checker.ts';
import type { Trial } from '../../trial/trial.ts';
import type { StoredEvidence, StoredInput } from '../../judge/stored.ts';
import { inSyncReplicaLogs } from '../replication/member-logs.ts';
import { faultFreePeriodsOf } from './fault-free-periods.ts';
import { SurvivingCopies } from './surviving-copies.ts';
import { starvation } from '../../../base/waiting/starvation.ts';
import type { GroupEvidence, Tolerance } from '../../judge/history/reading.ts';
import { durabilityOf } from './durability.ts';

export const bySettings: Tolerance = { of: 'settings' };
export const noLoss: Tolerance = { of: 'nothing' };

export function groupEvidence(trial: Trial, tolerance = bySettings): GroupEvidence {
  const { cluster, replicas, group } = trial;
  const addresses = replicas.flatMap((server) => {
    const [{ announced, listens }] = server.ports;
    return [announced, listens, cluster.addressOf(server)].map((address) => [address, server.name] as const);
  });
  return {
    name: group,
    history: cluster.observer.history.filter(({ kind }) => kind !== 'route'),
    brokers: new Map(addresses),
    tolerance,
    durability: durabilityOf(trial),
    stretch: starvation.stretchIn(cluster.observer.history[0]?.atMs ?? Date.now(), Date.now()),
    copies: trial.with(SurvivingCopies).all,
  };
}

/** The evidence from the ledger alone, without querying any server. Call it after the traffic has stopped. */
export function ledgerEvidence({ cluster, isElected, replicas, traffic }: Trial): StoredEvidence['ledger'] {
  const givesOutSafely = isElected && replicas.every((one) => isOn(cluster.configOf(one).allAckInSyncStateSet));
  return {
    attempts: traffic.ledger.attempts,
    deliveries: traffic.given,
    givesOutSafely,
    replicas: [],
    filtered: [],
    progress: [],
    calm: [],
  };
}

/** Adds the consumer offsets, what filters return, and the logs of the in-sync replicas. */
export async function fullEvidence(trial: Trial, evidence: StoredInput): Promise<StoredInput> {
  const { traffic, operator, group } = trial;
  const { ledger, master } = evidence;
  const filteredNow = await traffic.filteredBy({
    operator,
    brokerName: group,
    brokerId: MASTER_ID,
    address: master.address,
  });
  const replicas = await inSyncReplicaLogs(trial, acknowledgedOf(ledger.attempts, master.readable));
  const consumers = {
    progress: traffic.ledger.progress,
    calm: faultFreePeriodsOf(trial),
    filtered: traffic.filtered,
    filteredNow,
  };
  return {
    ...evidence,
    ledger: { ...ledger, ...consumers, replicas: replicas ?? [] },
    members: replicas?.map(({ address }) => address) ?? null,
  };
}
