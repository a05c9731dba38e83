import {
  type ConfirmOffsetSample,
  type Delivery,
  type MasterObservation,
  type ReplicaLog,
  type Violation,
  violation,
  violationsFromRows,
} from '../history/ledger.ts';

/**
 * Checks that every in-sync replica's log contains the acknowledged messages from its start offset on.
 * @param acknowledged the messages as read from the master
 */
export function checkAcknowledgedInSyncReplicas(
  acknowledged: readonly Delivery[],
  logs: readonly ReplicaLog[],
): Violation[] {
  return logs.flatMap(({ brokerName, brokerId, address, startOffset, keys }) => {
    const reached = acknowledged.filter((row) => row.brokerName === brokerName && row.physicalOffset >= startOffset);
    const missing = reached.filter(({ key }) => !keys.has(key));
    const what = `acknowledged messages are missing in member ${brokerId} (${address})`;
    return violationsFromRows('acknowledged-in-sync-replicas', missing, what);
  });
}

export function checkOneMasterPerEpoch(observations: readonly MasterObservation[]): Violation[] {
  const found: Violation[] = [];
  for (const [epoch, rows] of Map.groupBy(observations, (row) => `${row.brokerName} epoch ${row.masterEpoch}`)) {
    const first = rows[0]!;
    const other = rows.find((row) => row.masterAddress !== first.masterAddress);
    if (other !== undefined) found.push(violation('one-master-per-epoch', `${epoch} has two masters`, [first, other]));
  }
  return found;
}

export function checkMasterEpochMonotone(observations: readonly MasterObservation[]): Violation[] {
  const sources = Map.groupBy(observations, (row) => `${row.brokerName} by ${row.source}`);
  return [...sources].flatMap(([source, rows]) => {
    const fall = firstDecrease(rows, ({ masterEpoch }) => masterEpoch);
    return fall === null ? [] : violation('master-epoch-monotone', `the master epoch of ${source} decreased`, fall);
  });
}

export function checkConfirmOffsetMonotone(samples: readonly ConfirmOffsetSample[]): Violation[] {
  const roles = Map.groupBy(samples, (row) => `${row.address} in epoch ${row.masterEpoch}`);
  return [...roles].flatMap(([role, rows]) => {
    const fall = firstDecrease(rows, ({ confirmOffset }) => confirmOffset);
    return fall === null ? [] : violation('confirm-offset-monotone', `the confirm offset of ${role} decreased`, fall);
  });
}

/** The first two consecutive rows whose value decreases, or null. */
function firstDecrease<T>(rows: readonly T[], valueOf: (row: T) => number): readonly T[] | null {
  const step = rows.findIndex((row, i) => i > 0 && valueOf(row) < valueOf(rows[i - 1]!));
  return step === -1 ? null : rows.slice(step - 1, step + 1);
}
