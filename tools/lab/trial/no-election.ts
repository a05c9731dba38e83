// Decides whether a scenario's own faults leave a group without the master that a step waits for. Every reason given
// here holds for a correct server.
import type { AwaitedMaster, GroupMode } from '../settings/step-traits.ts';

export interface ReplicaFacts {
  readonly name: string;
  readonly isTakenDown: boolean;
  /** True if the replica is cut off from the controllers, or in DLedger mode from the other replicas. */
  readonly isCutOff: boolean;
  readonly isLearner: boolean;
  /**
   * True if a step kept this replica from replicating until the master failed, or until so shortly before that the
   * replica has not rejoined the SyncStateSet.
   */
  readonly wasKeptBehind: boolean;
}

export interface ElectionFacts {
  readonly mode: GroupMode;
  /** The latest master that had a fault, or else the first replica. */
  readonly master: ReplicaFacts;
  /** True if the master's fault left its heartbeats intact, or ended before they timed out. */
  readonly isMasterHeard: boolean;
  /** The replica that took over, if any. */
  readonly successor: string | null;
  readonly others: readonly ReplicaFacts[];
  readonly syncStateSet: readonly string[];
  readonly controllers: { readonly all: number; readonly available: number };
  readonly electsUnclean: boolean;
  /** The number of replicas that the settings require for a send to be acknowledged. */
  readonly leastReplicas: number;
}

export interface MissingMasterReason {
  /** Why the group has no master, as a clause to embed in a sentence. */
  readonly reason: string;
  /** Sentences that say how to correct the scenario. */
  readonly remedy: string;
}

const bringBack = 'Bring one back first, or expect "no other replica becomes master".';

/**
 * Returns the reason why the scenario's faults leave the group without the awaited master, or null if a correct server
 * would have that master.
 */
export function whyNoMaster(facts: ElectionFacts, awaited: AwaitedMaster): MissingMasterReason | null {
  const { mode, master, successor } = facts;
  if (successor !== null) return whyNoWrites(facts);
  if (mode === 'dledger') return whyNoLeader(facts, awaited);
  if (awaited === 'master' && !master.isTakenDown) return null;
  if (mode === 'elected') return whyNoElection(facts);
  return {
    reason: `no slave can take over from ${master.name}, because the roles are fixed`,
    remedy: 'Write "the master comes back" first, or expect "no other replica becomes master".',
  };
}

export function syncStateSetClause(syncStateSet: readonly string[]): string {
  return `the SyncStateSet was {${syncStateSet.join(', ')}}`;
}

function whyNoWrites({ mode, master, others, successor, leastReplicas }: ElectionFacts): MissingMasterReason | null {
  const available = [master, ...others].filter((replica) => !replica.isTakenDown && !replica.isLearner).length;
  if (mode !== 'elected' || available >= leastReplicas) return null;
  return {
    reason: `${successor} was elected, but can acknowledge no send: its settings require ${leastReplicas} replicas, and the scenario has left ${available}`,
    remedy: 'Start a larger group, bring a replica back first, or expect only "the new master is the master".',
  };
}

function whyNoLeader(facts: ElectionFacts, awaited: AwaitedMaster): MissingMasterReason | null {
  const members = [facts.master, ...facts.others];
  const available = members.filter(isAvailable).length;
  if (2 * available > members.length)
    return awaited === 'failover' && facts.isMasterHeard ? noElectionDue(facts) : null;
  return {
    reason: `no election is possible: the scenario has left ${available} of ${members.length} replicas, which is no majority`,
    remedy: bringBack,
  };
}

function whyNoElection(facts: ElectionFacts): MissingMasterReason | null {
  const { controllers, others, syncStateSet } = facts;
  const opening = `no election is possible: ${syncStateSetClause(syncStateSet)}`;
  if (facts.isMasterHeard) return noElectionDue(facts);
  if (2 * controllers.available <= controllers.all)
    return {
      reason: `${opening}, but the scenario has left ${controllers.available} of ${controllers.all} controllers, which is no majority`,
      remedy: bringBack,
    };
  const obstacles = others.flatMap((replica) => obstacleOf(replica, facts) ?? []);
  if (obstacles.length < others.length) return null;
  const isOrderWrong = others.some((replica) => isAvailable(replica) && replica.wasKeptBehind);
  return {
    reason: `${opening}, and ${obstacles.join(', and ') || 'the group has no other replica'}`,
    remedy: isOrderWrong
      ? 'To cut the master off from all servers at once, write "the master is disconnected". To let a slave rejoin first, add "every replica is in the SyncStateSet".'
      : bringBack,
  };
}

function obstacleOf(replica: ReplicaFacts, { syncStateSet, electsUnclean }: ElectionFacts): string | null {
  const { name } = replica;
  if (replica.isLearner) return `${name} is a learner`;
  if (replica.isTakenDown) return `${name} is down`;
  if (replica.isCutOff) return `${name} is cut off from the controllers`;
  const isLeftOut = replica.wasKeptBehind && !syncStateSet.includes(name) && !electsUnclean;
  return isLeftOut
    ? `${name} had left it before the master failed, because an earlier step kept it from replicating`
    : null;
}

function noElectionDue({ master, mode, syncStateSet }: ElectionFacts): MissingMasterReason {
  const set = mode === 'elected' ? `${syncStateSetClause(syncStateSet)}, but ` : '';
  return {
    reason: `no election is due: ${set}the fault of ${master.name} has not stopped its heartbeats for as long as their timeout`,
    remedy: 'Write "the master is disconnected" or "the master is killed", or expect "the master stays master".',
  };
}

function isAvailable({ isTakenDown, isCutOff }: ReplicaFacts): boolean {
  return !isTakenDown && !isCutOff;
}
