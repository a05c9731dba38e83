import { assert } from '../base/assert.ts';

export type MemberRole = 'CANDIDATE' | 'FOLLOWER' | 'LEADER';

/** The part of a member's Raft state that must be durable before any message of the same `RaftReady` is sent. */
export interface HardState {
  readonly currTerm: number;
  /** The member that this one voted for in `currTerm`. */
  readonly currVoteFor: string | null;
}

/** A member's role, term and vote. A higher term is first noted in `knownMaxTerm`, and adopted later by `nextTerm`. */
export class MemberState {
  role: MemberRole = 'CANDIDATE';
  leaderId: string | null = null;
  currTerm: number;
  currVoteFor: string | null;
  knownMaxTerm: number;

  constructor(stored: HardState) {
    this.currTerm = stored.currTerm;
    this.currVoteFor = stored.currVoteFor;
    this.knownMaxTerm = stored.currTerm;
  }

  /** Advances to the highest known term, or at least to the next term, and clears the vote. */
  nextTerm(): void {
    assert(this.role === 'CANDIDATE', 'only a candidate enters a new term');
    this.currTerm = Math.max(this.knownMaxTerm, this.currTerm + 1);
    this.currVoteFor = null;
  }

  /** Steps down and notes `term` in `knownMaxTerm`. `currTerm` is unchanged. */
  becomeCandidate(term: number): void {
    this.role = 'CANDIDATE';
    this.leaderId = null;
    this.knownMaxTerm = Math.max(this.knownMaxTerm, term);
  }

  becomeFollower(term: number, leaderId: string): void {
    assert(term === this.currTerm, 'follows only in its own term');
    this.role = 'FOLLOWER';
    this.leaderId = leaderId;
  }

  becomeLeader(term: number, selfId: string): void {
    assert(term === this.currTerm, 'leads only in its own term');
    this.role = 'LEADER';
    this.leaderId = selfId;
  }
}
