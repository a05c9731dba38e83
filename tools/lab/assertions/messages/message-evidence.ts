import { MASTER_ID } from '../../../../reference-impl/remoting/bodies/broker-data.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import { acknowledgedOf } from '../../judge/invariants/checker.ts';
import type { Trial } from '../../trial/trial.ts';
import { inSyncReplicaLogs } from '../replication/member-logs.ts';
import { faultFreePeriodsOf } from './fault-free-periods.ts';
import { SurvivingCopies } from './surviving-copies.ts';
import { starvation } from '../../../base/waiting/starvation.ts';
import type { GroupEvidence, Tolerance } from '../../judge/history/reading.ts';
import { durabilityOf } from './durability.ts';
import type { Delivery, SendAttempt } from '../../judge/history/ledger.ts';
import type { MessagesReading } from '../../judge/history/messages-reading.ts';
import type { MasterAnswer } from './master-read.ts';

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

/** A reading of the trial's own traffic. */
export interface LedgerReading extends Omit<MessagesReading, 'atMs'> {
  readonly sends: readonly SendAttempt[];
  readonly stored: readonly Delivery[];
}

/**
 * Compares the ledger with what a master served, without querying any server. Call it after the traffic has stopped.
 */
export function ledgerReading(trial: Trial, master: MasterAnswer, tolerance: Tolerance): LedgerReading {
  const { cluster, isElected, replicas, traffic } = trial;
  return {
    type: 'messages',
    sends: traffic.ledger.attempts,
    deliveries: traffic.given,
    stored: master.readable,
    standing: master.standing,
    logKeys: master.logKeys ?? undefined,
    givesOutSafely: isElected && replicas.every((server) => isOn(cluster.configOf(server).allAckInSyncStateSet)),
    group: groupEvidence(trial, tolerance),
    wait: 'full',
    tolerates: ['slow-queues'],
  };
}

/**
 * Adds the consumer offsets, what filters return from the master at `address`, and the logs of the in-sync replicas.
 */
export async function fullEvidence(trial: Trial, reading: LedgerReading, address: string): Promise<LedgerReading> {
  const { traffic, operator, group } = trial;
  const filteredNow = await traffic.filteredBy({ operator, brokerName: group, brokerId: MASTER_ID, address });
  const replicas = await inSyncReplicaLogs(trial, acknowledgedOf(reading.sends, reading.stored));
  return {
    ...reading,
    progress: traffic.ledger.progress,
    calm: faultFreePeriodsOf(trial),
    filtered: traffic.filtered,
    filteredNow,
    replicas: replicas ?? [],
    members: replicas?.map((replica) => replica.address) ?? null,
  };
}
