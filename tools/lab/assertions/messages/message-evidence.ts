import { MASTER_ID } from '../../../../reference-impl/remoting/bodies/broker-data.ts';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import { until } from '../../../base/waiting/until.ts';
import { acknowledgedOf } from '../../judge/invariants/checker.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Allowance, GroupEvidence } from '../../judge/allowance.ts';
import { countMissing, type StoredEvidence, type StoredInput } from '../../judge/stored.ts';
import { inSyncReplicaLogs } from '../replication/member-logs.ts';
import { faultFreePeriodsOf } from './fault-free-periods.ts';
import { allowedLossWindows, lossWindowsUnderLoad } from './loss-windows.ts';
import { readMaster } from './master-read.ts';
import { SurvivingCopies } from './surviving-copies.ts';

export function groupEvidence(
  trial: Trial,
  allowances: readonly Allowance[] = allowedLossWindows(trial),
): GroupEvidence {
  const { cluster, replicas, group } = trial;
  const addresses = replicas.flatMap((server) => {
    const [{ announced, listens }] = server.ports;
    return [announced, listens, cluster.addressOf(server)].map((address) => [address, server.name] as const);
  });
  return {
    name: group,
    history: cluster.observer.history.filter(({ kind }) => kind !== 'route'),
    brokers: new Map(addresses),
    allowances,
    underLoad: lossWindowsUnderLoad(trial),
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

export interface Reading {
  readonly evidence: StoredInput;
  /** Present if the wait for missing messages ended because the machine was overloaded. */
  readonly overload?: Inconclusive;
}

/**
 * Reads the master until it returns every protected message, a loss is certain, or the deadline has passed. Throws if the master could
 * never be read.
 */
export async function readUntilComplete(
  trial: Trial,
  group: () => GroupEvidence,
  settled?: ReadonlySet<string>,
): Promise<Reading> {
  const seen: { last: StoredInput | null } = { last: null };
  // A master serves only what is confirmed, so the last messages may become readable a moment later.
  const isDecided = async () => {
    const master = await readMaster(trial);
    seen.last = { group: group(), ledger: ledgerEvidence(trial), master, settled };
    return master.standing !== 'replaced' && countMissing(seen.last).pending === 0;
  };
  try {
    await until('every acknowledged message is readable', isDecided, Boolean, {
      ...trial.within('switch'),
      pollMs: 200,
    });
  } catch (thrown) {
    if (seen.last === null) throw thrown;
    if (thrown instanceof Inconclusive) return { evidence: seen.last, overload: thrown };
    if (!(thrown instanceof ConditionFailure)) throw thrown;
  }
  return { evidence: seen.last! };
}
