import type { SyncStateSet } from '../../ha/types.ts';

/** A broker group's state, as reported by the controller. */
export interface ReplicaGroup {
  /** Null while the group has no master. */
  readonly masterBrokerId: number | null;
  readonly masterAddress: string | null;
  readonly masterEpoch: number;
  readonly syncStateSet: SyncStateSet;
}

export interface KnownRole {
  readonly brokerId: number;
  /** The epoch of the last role taken, or 0 before the first. */
  readonly masterEpoch: number;
  readonly isMaster: boolean;
  /** The master being followed. Null for a master or a broker without a role. */
  readonly masterAddress: string | null;
  /** A learner never becomes master: it neither asks for an election nor accepts its result. */
  readonly asyncLearner: boolean;
}

export type RoleDecision =
  | { readonly take: 'MASTER' | 'SLAVE'; readonly masterBrokerId: number; readonly masterAddress: string }
  | { readonly take: 'SET' | 'ELECTION' | 'DECLINE' | 'NOTHING' };

/**
 * Decides by the master epoch. A higher one assigns a role, an equal one can only update the SyncStateSet or the
 * master's address, and a lower one is stale.
 */
export function decideRole(known: KnownRole, told: ReplicaGroup): RoleDecision {
  const { masterBrokerId, masterAddress, masterEpoch } = told;
  if (masterEpoch < known.masterEpoch) return { take: 'NOTHING' };
  if (masterBrokerId === null || masterAddress === null) return { take: known.asyncLearner ? 'NOTHING' : 'ELECTION' };
  const self = masterBrokerId === known.brokerId;
  if (masterEpoch === known.masterEpoch) {
    if (self || known.isMaster) return { take: self && known.isMaster ? 'SET' : 'NOTHING' };
    // A master that restarted at a new address during a controller outage keeps its epoch.
    if (masterAddress === known.masterAddress) return { take: 'NOTHING' };
  }
  if (self && known.asyncLearner) return { take: 'DECLINE' };
  return { take: self ? 'MASTER' : 'SLAVE', masterBrokerId, masterAddress };
}

/**
 * Whether a notification must be verified with the controllers. One that makes this broker master of an epoch it has
 * already started may be a delayed message from before a restart. Its SyncStateSet may then lack members that joined
 * later, and the master would acknowledge messages that only it has.
 * @param lastEpoch the last entry of the epoch file
 */
export function mustVerifyNotification(known: KnownRole, lastEpoch: number, told: ReplicaGroup): boolean {
  return !known.isMaster && told.masterBrokerId === known.brokerId && told.masterEpoch <= lastEpoch;
}

export function isNewerGroupState(a: ReplicaGroup, b: ReplicaGroup): boolean {
  return a.masterEpoch === b.masterEpoch ? a.syncStateSet.epoch > b.syncStateSet.epoch : a.masterEpoch > b.masterEpoch;
}
