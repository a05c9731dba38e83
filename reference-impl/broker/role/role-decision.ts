import type { SyncStateSet } from '../../ha/types.ts';

/** A broker group's state, as reported by the controller. */
export interface ReplicaGroupState {
  /** Null while the group has no master. */
  readonly masterBrokerId: number | null;
  readonly masterAddress: string | null;
  readonly masterEpoch: number;
  readonly syncStateSet: SyncStateSet;
}

export interface KnownRole {
  readonly brokerId: number;
  /** The master epoch in which the broker last took a role, or 0 if it has not had a role yet. */
  readonly masterEpoch: number;
  readonly isMaster: boolean;
  /** The address of the master that the broker follows. Null if the broker is the master or has no role. */
  readonly masterAddress: string | null;
  /** A learner never becomes master: it neither asks for an election nor accepts its result. */
  readonly asyncLearner: boolean;
}

export type RoleDecision =
  | { readonly take: 'MASTER' | 'SLAVE'; readonly masterBrokerId: number; readonly masterAddress: string }
  | { readonly take: 'SET' | 'ELECTION' | 'DECLINE' | 'NOTHING' };

/**
 * Decides what a broker does with the group state that a controller has reported, by comparing master epochs. A higher
 * epoch assigns a role, an equal epoch can only update the SyncStateSet or the master's address, and a lower epoch is
 * stale.
 */
export function decideRole(known: KnownRole, reported: ReplicaGroupState): RoleDecision {
  const { masterBrokerId, masterAddress, masterEpoch } = reported;
  if (masterEpoch < known.masterEpoch) return { take: 'NOTHING' };
  if (masterBrokerId === null || masterAddress === null) return { take: known.asyncLearner ? 'NOTHING' : 'ELECTION' };
  const self = masterBrokerId === known.brokerId;
  if (masterEpoch === known.masterEpoch) {
    if (self || known.isMaster) return { take: self && known.isMaster ? 'SET' : 'NOTHING' };
    // The master's address can change within an epoch: a master that restarts at a new address during a controller
    // outage keeps its epoch. Do nothing unless that has happened.
    if (masterAddress === known.masterAddress) return { take: 'NOTHING' };
  }
  if (self && known.asyncLearner) return { take: 'DECLINE' };
  return { take: self ? 'MASTER' : 'SLAVE', masterBrokerId, masterAddress };
}

/**
 * Whether a role notification must be verified with the controllers. If it makes this broker the master of an epoch
 * that the broker has already started, it may be a delayed message from before a restart. Its SyncStateSet may then
 * lack members that joined later, and the master would acknowledge messages that no other replica has.
 * @param lastEpoch the last entry of the epoch file
 */
export function mustVerifyNotification(known: KnownRole, lastEpoch: number, reported: ReplicaGroupState): boolean {
  return !known.isMaster && reported.masterBrokerId === known.brokerId && reported.masterEpoch <= lastEpoch;
}

export function isNewerGroupState(a: ReplicaGroupState, b: ReplicaGroupState): boolean {
  return a.masterEpoch === b.masterEpoch ? a.syncStateSet.epoch > b.syncStateSet.epoch : a.masterEpoch > b.masterEpoch;
}
