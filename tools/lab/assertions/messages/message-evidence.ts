import { MASTER_ID } from '../../../../reference-impl/remoting/bodies/broker-data.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { acknowledgedAmongReadable } from '../../judge/invariants/checker.ts';
import type { Trial } from '../../trial/trial.ts';
import { inSyncReplicaLogs } from '../replication/member-logs.ts';
import { faultFreePeriodsOf } from './fault-free-periods.ts';
import { SurvivingCopies } from './surviving-copies.ts';
import { starvationMonitor } from '../../../base/waiting/starvation.ts';
import type { GroupEvidence, LossTolerance } from '../../judge/history/reading.ts';
import { groupDurabilitySettings } from './durability.ts';
import type { Delivery, SendAttempt } from '../../judge/history/ledger.ts';
import { type MessagesReading, messagesReading } from '../../judge/history/messages-reading.ts';
import type { MasterReadResult } from './master-read.ts';

export const lossAllowedBySettings: LossTolerance = { of: 'settings' };
export const noLossAllowed: LossTolerance = { of: 'nothing' };

export function groupEvidence(trial: Trial, tolerance = lossAllowedBySettings): GroupEvidence {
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
    durability: groupDurabilitySettings(trial),
    stretch: starvationMonitor.stretchIn(cluster.observer.history[0]?.atMs ?? Date.now(), Date.now()),
    copies: trial.with(SurvivingCopies).all,
  };
}

/** The sends and stored messages of the trial's main traffic, as input for the judge. */
export interface LedgerReading extends Omit<MessagesReading, 'atMs'> {
  readonly sends: readonly SendAttempt[];
  readonly stored: readonly Delivery[];
}

/**
 * Builds the judge's input from the ledger and from what a master served, without querying any server. Call it after
 * the traffic has stopped.
 */
export function ledgerReading(trial: Trial, master: MasterReadResult, tolerance: LossTolerance): LedgerReading {
  const { cluster, isElected, replicas, traffic } = trial;
  const read = {
    stored: master.readable,
    standing: master.standing,
    logKeys: master.logKeys ?? undefined,
    givesOutSafely:
      isElected && replicas.every((server) => isSettingTrue(cluster.configOf(server).allAckInSyncStateSet)),
    group: groupEvidence(trial, tolerance),
  };
  const rows = { sends: traffic.ledger.attempts, deliveries: traffic.given };
  return { ...messagesReading(rows, read, ['slow-queues']), wait: 'full' };
}

/**
 * Extends a reading with the consumer offsets, the messages that filters return from the master at `address`, and the
 * logs of the in-sync replicas.
 */
export async function withFullEvidence(trial: Trial, reading: LedgerReading, address: string): Promise<LedgerReading> {
  const { traffic, operator, group } = trial;
  const filteredNow = await traffic.filteredBy({ operator, brokerName: group, brokerId: MASTER_ID, address });
  const replicas = await inSyncReplicaLogs(trial, acknowledgedAmongReadable(reading.sends, reading.stored));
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
