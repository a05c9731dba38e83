import { assert } from '../../../../reference-impl/base/assert.ts';
import {
  type ConfirmSample,
  type Delivery,
  groupBy,
  type MasterObservation,
  type ReplicaEpochs,
  type ReplicaLog,
  type Violation,
  violation,
  violationsOf,
} from '../history/ledger.ts';

/**
 * Checks that every in-sync replica's log contains the acknowledged messages from its start offset on.
 * @param acknowledged the messages as read from the master
 */
export function acknowledgedInEverySyncReplica(
  acknowledged: readonly Delivery[],
  logs: readonly ReplicaLog[],
): Violation[] {
  return logs.flatMap(({ brokerName, brokerId, address, startOffset, keys }) => {
    const reached = acknowledged.filter((row) => row.brokerName === brokerName && row.physicalOffset >= startOffset);
    const missing = reached.filter(({ key }) => !keys.has(key));
    const what = `acknowledged messages are missing in member ${brokerId} (${address})`;
    return violationsOf('acknowledged-in-sync-replicas', missing, what);
  });
}

export function oneMasterPerEpoch(observations: readonly MasterObservation[]): Violation[] {
  const found: Violation[] = [];
  for (const [epoch, rows] of groupBy(observations, (row) => `${row.brokerName} epoch ${row.masterEpoch}`)) {
    const first = rows[0]!;
    const other = rows.find((row) => row.masterAddress !== first.masterAddress);
    if (other !== undefined) found.push(violation('one-master-per-epoch', `${epoch} has two masters`, [first, other]));
  }
  return found;
}

export function masterEpochMonotone(observations: readonly MasterObservation[]): Violation[] {
  const sources = groupBy(observations, (row) => `${row.brokerName} by ${row.source}`);
  return [...sources].flatMap(([source, rows]) => {
    const fall = fallOf(rows, ({ masterEpoch }) => masterEpoch);
    return fall === null ? [] : violation('master-epoch-monotone', `the master epoch of ${source} decreased`, fall);
  });
}

export function confirmOffsetMonotone(samples: readonly ConfirmSample[]): Violation[] {
  const roles = groupBy(samples, (row) => `${row.address} in epoch ${row.masterEpoch}`);
  return [...roles].flatMap(([role, rows]) => {
    const fall = fallOf(rows, ({ confirmOffset }) => confirmOffset);
    return fall === null ? [] : violation('confirm-offset-monotone', `the confirm offset of ${role} decreased`, fall);
  });
}

/** The first two consecutive rows whose value decreases, or null. */
function fallOf<T>(rows: readonly T[], valueOf: (row: T) => number): readonly T[] | null {
  const step = rows.findIndex((row, i) => i > 0 && valueOf(row) < valueOf(rows[i - 1]!));
  return step === -1 ? null : rows.slice(step - 1, step + 1);
}

/**
 * Checks that, after healing, all replicas have the same log end and the same (epoch, startOffset) list. A replica that
 * lacks the beginning of the log may have only a suffix of the list.
 * @param master the address of the master, if it is known
 */
export function epochsEqual(replicas: readonly ReplicaEpochs[], master?: string): Violation[] {
  assert(replicas.length > 1, 'epochsEqual compares at least two replicas');
  const longest = replicas.reduce((a, b) => (b.epochs.length > a.epochs.length ? b : a));
  for (const replica of replicas) {
    const wanted = longest.address === master ? epochsKnownTo(replica, longest) : longest.epochs;
    const tail = replica.epochs.length === 0 ? [] : wanted.slice(-replica.epochs.length);
    // A replica's first entry may start where its own log starts, not where the epoch did.
    const same = tail.every((entry, i) => {
      const own = replica.epochs[i]!;
      const partial = i === 0 && replica.epochs.length < wanted.length;
      return own.epoch === entry.epoch && (own.startOffset === entry.startOffset || partial);
    });
    if (
      !same ||
      replica.maxOffset !== longest.maxOffset ||
      (replica.epochs.length === 0 && longest.epochs.length > 0)
    ) {
      return [
        violation('epochs-equal', `the histories of ${longest.address} and ${replica.address} differ`, [
          longest,
          replica,
        ]),
      ];
    }
  }
  return [];
}

/** A slave that is copying an older epoch learns of the newest one only with its first message, so it may lack an empty one. */
function epochsKnownTo(replica: ReplicaEpochs, { epochs, maxOffset }: ReplicaEpochs): ReplicaEpochs['epochs'] {
  const endsEmpty = (list: ReplicaEpochs['epochs']) => list.at(-1)?.startOffset === maxOffset;
  const mayLackLast = replica.epochs.length < epochs.length && endsEmpty(epochs) && !endsEmpty(replica.epochs);
  return mayLackLast ? epochs.slice(0, -1) : epochs;
}
