import type { Delivery, ReplicaLog, Violation } from '../history/ledger.ts';
import { checkAcknowledgedInSyncReplicas } from './replicas.ts';

export interface InSyncLogs {
  /** The acknowledged messages that the masters return. */
  readonly confirmed: readonly Delivery[];
  /** The subset of `confirmed` that every replica must have, whatever the upgrade plan did. */
  readonly owed: readonly Delivery[];
  readonly replicas: readonly ReplicaLog[];
}

/**
 * Finds the messages that in-sync replicas lack after a slave with a shorter log became master. An old master that
 * rejoins without truncating its longer log counts as in sync but lacks the new master's messages. These are returned
 * as `lacked`, not as violations.
 */
export function findMessagesLackedAfterRejoin({ confirmed, owed, replicas }: InSyncLogs): {
  readonly lacked: readonly Delivery[];
  readonly violations: readonly Violation[];
} {
  const addresses = new Set(confirmed.map(({ address }) => address));
  const masters = replicas.filter(({ address }) => addresses.has(address));
  const joined = replicas.filter(({ address }) => !addresses.has(address));
  const must = new Set(owed);
  const isLacked = (row: Delivery) => !must.has(row) && checkAcknowledgedInSyncReplicas([row], joined).length > 0;
  return {
    lacked: confirmed.filter(isLacked),
    violations: [
      ...checkAcknowledgedInSyncReplicas(owed, joined),
      ...checkAcknowledgedInSyncReplicas(confirmed, masters),
    ],
  };
}
