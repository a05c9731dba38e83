// Compares the epoch lists of replicas. Each byte of two equal logs must belong to the same epoch in both, or a later
// failover truncates one at the wrong offset.
import { assert } from '../../../../reference-impl/base/assert.ts';
import { type ReplicaEpochs, type Violation, violation } from '../history/ledger.ts';
import type { ReplicaDifference } from './replica-differences.ts';

type Epochs = ReplicaEpochs['epochs'];

export interface EpochLists {
  readonly own: Epochs;
  readonly master: Epochs;
  /** The part of the master's log that was compared. */
  readonly logStart: number;
  readonly logEnd: number;
}

/**
 * Compares a replica's epoch list with its master's. Returns a difference for the first offset at which they name
 * different epochs, or an empty list.
 */
export function epochDifferences(lists: EpochLists, expiredBelow: number): ReplicaDifference[] {
  const { own: replica, master, logStart, logEnd } = lists;
  const from = Math.max(expiredBelow, logStart);
  const at = [from, ...[...replica, ...master].map(({ startOffset }) => startOffset)]
    .sort((a, b) => a - b)
    .find((offset) => offset >= from && offset < logEnd && epochAt(replica, offset) !== epochAt(master, offset));
  if (at === undefined) return [];
  const text = `it has epoch ${epochAt(replica, at) ?? 'none'} at offset ${at}, where its master has ${epochAt(master, at) ?? 'none'}`;
  return [{ check: 'epochs-equal', id: 'differs', text }];
}

/**
 * Checks that, after healing, the replicas also have the same log end and the same empty epochs. A replica that lacks
 * the beginning of the log may have only a suffix of the list.
 * @param master the address of the master, if it is known
 */
export function checkEpochsEqual(replicas: readonly ReplicaEpochs[], master?: string): Violation[] {
  assert(replicas.length > 1, 'checkEpochsEqual compares at least two replicas');
  const longest = replicas.reduce((a, b) => (b.epochs.length > a.epochs.length ? b : a));
  const other = replicas.find((replica) => {
    const wanted = longest.address === master ? epochsKnownTo(replica, longest) : longest.epochs;
    return replica.maxOffset !== longest.maxOffset || !isSuffix(replica.epochs, wanted);
  });
  if (other === undefined) return [];
  return [
    violation('epochs-equal', `the histories of ${longest.address} and ${other.address} differ`, [longest, other]),
  ];
}

function isSuffix(epochs: Epochs, wanted: Epochs): boolean {
  const [first] = epochs;
  if (first === undefined) return wanted.length === 0;
  const tail = wanted.slice(-epochs.length);
  // The first entry of a shorter list may start where its replica's log starts, not where the epoch did.
  const logStart = epochs.length < wanted.length ? first.startOffset : 0;
  const hasSameNumbers = tail.every(({ epoch }, i) => epoch === epochs[i]?.epoch);
  return (
    hasSameNumbers && epochDifferences({ own: epochs, master: wanted, logStart, logEnd: Infinity }, 0).length === 0
  );
}

function epochAt(epochs: Epochs, offset: number): number | undefined {
  return epochs.findLast(({ startOffset }) => startOffset <= offset)?.epoch;
}

/**
 * Returns the master's epochs that a replica must have. A slave that is copying an older epoch learns of the newest
 * epoch only with that epoch's first message, so it may lack a last epoch that is empty.
 */
function epochsKnownTo(replica: ReplicaEpochs, { epochs, maxOffset }: ReplicaEpochs): Epochs {
  const endsEmpty = (list: Epochs) => list.at(-1)?.startOffset === maxOffset;
  const mayLackLast = replica.epochs.length < epochs.length && endsEmpty(epochs) && !endsEmpty(replica.epochs);
  return mayLackLast ? epochs.slice(0, -1) : epochs;
}
