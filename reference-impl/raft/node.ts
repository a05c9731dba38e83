// `RaftNode` is one member of a DLedger group, as a pure state machine without clock, disk or network. A `RaftReady` is
// one batch of its output: what to store, send and apply.
//
// The driver must persist before it sends: call `ready()`, make `hardState` and `entries` durable, then send `requests`
// and `answers` and apply `committed`, and finally call `advance`. Other inputs may be processed in between, but
// `ready()` returns null until `advance`. Sending first could elect two leaders in one term or lose entries that a
// majority acknowledged.
import { assert } from '../base/assert.ts';
import { Candidate } from './candidate.ts';
import { type RaftEntry, entrySize } from './entry.ts';
import { type CommitIndex, Follower } from './follower.ts';
import { respondToHeartBeat } from './heartbeat.ts';
import { Leader } from './leader.ts';
import { RaftLog, type StoredLog } from './log.ts';
import { type HardState, type MemberRole, MemberState } from './member.ts';
import {
  type OutgoingResponse,
  type OutgoingRequest,
  RaftCode,
  type RaftInput,
  type RaftRequest,
  type RaftResponse,
} from './messages.ts';
import type { RaftOptions } from './options.ts';
import { Outbox } from './outbox.ts';
import { respondToVote } from './vote.ts';

export interface RaftReady {
  /** The term and vote, or null if they are unchanged. */
  readonly hardState: HardState | null;
  /** Entries to store. If the first index is already stored, the log must be truncated there first. */
  readonly entries: readonly RaftEntry[];
  /** Whether to discard the whole stored log before writing `entries`. Never true for a state machine. */
  readonly beginsAnew: boolean;
  readonly requests: readonly OutgoingRequest[];
  readonly answers: readonly OutgoingResponse[];
  /** Entries to apply, in order and exactly once. Always empty for a commit log. */
  readonly committed: readonly RaftEntry[];
  /**
   * The highest index up to which all entries are committed and were already on disk before this batch. For a commit
   * log it can decrease, if a later leader replaces entries (see `LogKind`).
   */
  readonly appliedIndex: number;
}

export interface RaftStatus {
  readonly role: MemberRole;
  readonly leaderId: string | null;
  readonly currTerm: number;
  readonly commitIndex: number;
  /**
   * The highest index that has been applied. It can lag `commitIndex`, because a follower may learn of a commit while
   * it is still writing the entry.
   */
  readonly appliedIndex: number;
  readonly endIndex: number;
  /** Whether this member is leader and has applied all entries from earlier terms, so that its state is complete. */
  readonly serving: boolean;
}

/** The reason why an append is rejected, named as in `DLedgerResponseCode`. */
export type ProposalRefusal = 'NOT_LEADER' | 'LEADER_PENDING_FULL' | 'LEADER_TRANSFERRING';

export type AppendResult = { readonly firstIndex: number; readonly lastIndex: number } | ProposalRefusal;

const pendingMax = 10000;
const applyBatchMax = 1000;

export class RaftNode {
  readonly #options: RaftOptions;
  readonly #member: MemberState;
  readonly #log: RaftLog;
  readonly #outbox: Outbox;
  readonly #candidate: Candidate;
  readonly #follower: Follower;
  /** The leader's state. It is non-null exactly while the role is LEADER. */
  #leader: Leader | null = null;
  #transferee: string | null = null;
  #leaderSeenMs = 0;
  #persisted: HardState;
  #commitIndex = -1;
  #appliedIndex = -1;
  /** The `appliedIndex` of the last `RaftReady`. */
  #reportedIndex = -1;
  #outstanding: RaftReady | null = null;

  /**
   * @param stored the persisted term and vote; a new member has term 0 and no vote
   * @param appliedIndex the last index that need not be applied again: -1, or for a commit log the known commit index
   */
  constructor(options: RaftOptions, stored: HardState, log: StoredLog, appliedIndex = -1) {
    assert(options.peerIds.includes(options.selfId), 'a member belongs to its group');
    this.#options = options;
    this.#member = new MemberState(stored);
    this.#persisted = stored;
    this.#log = new RaftLog(log, options.segmentBytes);
    this.#outbox = new Outbox(options);
    this.#candidate = new Candidate(options, this.#member, this.#log, this.#outbox);
    this.#commitIndex = appliedIndex;
    this.#appliedIndex = appliedIndex;
    this.#reportedIndex = appliedIndex;
    this.#follower = new Follower(this.#member, this.#log, options.kind, this.#commitPoint());
  }

  get status(): RaftStatus {
    const { role, leaderId, currTerm } = this.#member;
    const serving = this.#leader !== null && this.#appliedIndex >= this.#leader.servingIndex;
    return {
      role,
      leaderId,
      currTerm,
      commitIndex: this.#commitIndex,
      appliedIndex: this.#appliedIndex,
      endIndex: this.#log.endIndex,
      serving,
    };
  }

  /** Advances the timers. Call it once after construction and then every few milliseconds. */
  tick(nowMs: number): void {
    if (this.#leader !== null) this.#leaderTurn(this.#leader, nowMs);
    else if (this.#member.role === 'FOLLOWER') this.#followerTurn(nowMs);
    else if (this.#candidate.turn(nowMs)) this.#lead(nowMs);
  }

  step(input: RaftInput, nowMs: number): void {
    if (input.kind === 'request') this.#takeRequest(input.token, input.request, nowMs);
    else this.#takeAnswer(input.from, input.seq, input.response, nowMs);
  }

  /**
   * Appends one entry per body. A proposal has succeeded only when its entries appear in `RaftReady.committed` with the
   * same term.
   */
  propose(bodies: readonly Uint8Array[], nowMs: number): AppendResult {
    const firstIndex = this.nextIndex(bodies.length);
    if (typeof firstIndex === 'string') return firstIndex;
    for (const body of bodies) {
      const index = this.#log.endIndex + 1;
      this.#log.append({ index, term: this.#member.currTerm, pos: this.#log.positionAt(index, entrySize(body)), body });
    }
    this.push(nowMs);
    return { firstIndex, lastIndex: this.#log.endIndex };
  }

  /** Returns the index for the next entry, or the reason why `count` entries cannot be appended now. */
  nextIndex(count: number): number | ProposalRefusal {
    if (this.#leader === null) return 'NOT_LEADER';
    if (this.#transferee !== null) return 'LEADER_TRANSFERRING';
    // Entries from earlier terms do not count toward the limit on pending entries. Otherwise a long uncommitted log
    // would block the new leader's first entry, which is needed to commit it.
    const settledIndex = Math.max(this.#commitIndex, this.#leader.servingIndex - 1);
    if (this.#log.endIndex - settledIndex + count > pendingMax) return 'LEADER_PENDING_FULL';
    return this.#log.endIndex + 1;
  }

  /**
   * Appends an entry that the caller has built, with its position and with the index returned by `nextIndex`. The next
   * `push` sends it.
   */
  append(entry: RaftEntry): void {
    assert(this.#leader !== null && entry.term === this.#member.currTerm, 'only the leader of a term appends to it');
    assert(entry.index === this.#log.endIndex + 1, `entry ${entry.index} is not the next one`);
    this.#log.append(entry);
  }

  /** On a leader, sends the followers the entries that they lack. */
  push(nowMs: number): void {
    this.#leader?.push(this.#commitIndex, nowMs);
  }

  /** On a leader, rejects further appends so that `peer` can catch up and take over. Null cancels the transfer. */
  setTransferee(peer: string | null): void {
    this.#transferee = this.#leader === null ? null : peer;
  }

  get transferee(): string | null {
    return this.#transferee;
  }

  /** Starts an election for the next term, on the follower that a leadership transfer targets. */
  takeLeadership(): void {
    this.#becomeCandidate(this.#member.currTerm + 1);
    this.#candidate.takeLeadership();
  }

  /** On a leader, whether `peer` is following and responded to its last request. */
  isAlive(peer: string): boolean {
    return this.#leader?.isAlive(peer) ?? false;
  }

  /** On a leader, the highest index known to be replicated on `peer`. Otherwise -1. */
  matchIndexOf(peer: string): number {
    return this.#leader?.matchIndexOf(peer) ?? -1;
  }

  /** Returns the pending work, or null if there is none or `advance` has not yet been called for the previous batch. */
  ready(): RaftReady | null {
    if (this.#outstanding !== null) return null;
    const { currTerm, currVoteFor } = this.#member;
    const changed = currTerm !== this.#persisted.currTerm || currVoteFor !== this.#persisted.currVoteFor;
    const entries = this.#log.unstable();
    const appliedIndex = this.#nextApplied();
    const idle = entries.length === 0 && appliedIndex === this.#reportedIndex && this.#outbox.empty;
    if (!changed && idle) return null;
    const hardState = changed ? { currTerm, currVoteFor } : null;
    const committed = this.#entriesToApply(appliedIndex);
    this.#outstanding = {
      hardState,
      entries,
      beginsAnew: this.#log.beginsAnew,
      ...this.#outbox.take(),
      committed,
      appliedIndex,
    };
    return this.#outstanding;
  }

  /** Reports that the last `RaftReady` has been stored, sent and applied. */
  advance(): void {
    const done = this.#outstanding;
    assert(done !== null, 'advance without ready');
    this.#outstanding = null;
    if (done.hardState !== null) this.#persisted = done.hardState;
    this.#log.stored(done.entries);
    // The log may have been truncated in the meantime, which lowers the commit index.
    this.#appliedIndex = Math.min(done.appliedIndex, this.#commitIndex);
    this.#reportedIndex = done.appliedIndex;
    if (this.#leader !== null) this.#commitTo(this.#leader.committable());
  }

  // Returns the index up to which entries can be applied now. Only entries on the local disk are applied, so a crash
  // never loses an entry that the state machine has seen.
  #nextApplied(): number {
    const last = Math.min(this.#commitIndex, this.#log.stableIndex);
    if (this.#options.kind === 'COMMIT_LOG') return last;
    // A TRUNCATE at an entry that is already applied marks that entry as not yet stored, but the applied index must not
    // decrease.
    return Math.max(this.#appliedIndex, Math.min(last, this.#appliedIndex + applyBatchMax));
  }

  #entriesToApply(last: number): RaftEntry[] {
    const committed: RaftEntry[] = [];
    if (this.#options.kind === 'COMMIT_LOG') return committed;
    for (let index = this.#appliedIndex + 1; index <= last; index++) {
      const entry = this.#log.entry(index);
      assert(entry !== undefined, `committed entry ${index} is missing`);
      committed.push(entry);
    }
    return committed;
  }

  #followerTurn(nowMs: number): void {
    const { heartBeatTimeIntervalMs, maxHeartBeatLeak, maxPushTimeOutMs } = this.#options.timings;
    this.#outbox.answer(...this.#follower.expire(nowMs, maxPushTimeOutMs));
    const silentMs = nowMs - this.#leaderSeenMs;
    if (silentMs > heartBeatTimeIntervalMs * maxHeartBeatLeak) this.#becomeCandidate(this.#member.currTerm);
  }

  #leaderTurn(leader: Leader, nowMs: number): void {
    if (leader.turn(nowMs)) return this.#becomeCandidate(this.#member.currTerm);
    // A commit log has no initial empty entry, so the commit index must also advance without new appends.
    this.#commitTo(leader.committable());
    leader.push(this.#commitIndex, nowMs);
  }

  #lead(nowMs: number): void {
    this.#member.becomeLeader(this.#member.currTerm, this.#options.selfId);
    this.#leader = new Leader(this.#options, this.#log, this.#outbox, this.#member.currTerm, nowMs);
    if (this.#options.kind === 'STATE_MACHINE') this.propose([new Uint8Array(0)], nowMs);
    this.#leaderTurn(this.#leader, nowMs);
  }

  #becomeCandidate(term: number): void {
    this.#member.becomeCandidate(term);
    this.#leaveRole();
  }

  #leaveRole(): void {
    this.#outbox.answer(...this.#follower.dropWaiting());
    this.#candidate.abandon();
    this.#transferee = null;
    this.#leader = null;
  }

  #takeRequest(token: number, request: RaftRequest, nowMs: number): void {
    const refusal = this.#wrongRecipientResponse(request);
    if (refusal !== null) this.#outbox.answer({ token, response: refusal });
    else if (request.kind === 'push') this.#outbox.answer(...this.#follower.push(token, request, nowMs));
    else if (request.kind === 'vote') {
      const { response, mustIncreaseTerm } = respondToVote(this.#member, this.#log, this.#options, request, false);
      this.#outbox.answer({ token, response });
      if (mustIncreaseTerm) this.#increaseTermTo(request.term);
    } else {
      const { response, effect } = respondToHeartBeat(this.#member, this.#options, request);
      this.#outbox.answer({ token, response });
      if (effect === 'INCREASE_TERM') this.#increaseTermTo(request.term);
      if (effect === 'FOLLOW') {
        this.#leaveRole();
        this.#candidate.followed();
        this.#member.becomeFollower(request.term, request.leaderId);
      }
      if (effect === 'FOLLOW' || effect === 'REFRESH') this.#leaderSeenMs = nowMs;
    }
  }

  #increaseTermTo(term: number): void {
    this.#becomeCandidate(term);
    this.#candidate.increaseTermNext();
  }

  #wrongRecipientResponse(request: RaftRequest): RaftResponse | null {
    const { group, selfId, peerIds } = this.#options;
    let code: number | null = null;
    if (request.group !== group) code = RaftCode.UNKNOWN_GROUP;
    // Allow an empty `localId`, because DLedger 0.2 sets it only in heartbeats.
    const isUnknownSender = request.localId !== '' && !peerIds.includes(request.localId);
    if (request.remoteId !== selfId || isUnknownSender) code = RaftCode.UNKNOWN_MEMBER;
    if (code === null) return null;
    if (request.kind === 'vote') return { kind: 'vote', code, term: -1, voteResult: 'UNKNOWN' };
    if (request.kind === 'heartBeat') return { kind: 'heartBeat', code, term: -1 };
    return { kind: 'push', code, term: -1, index: -1, count: 0, beginIndex: -1, endIndex: -1 };
  }

  #takeAnswer(from: string, seq: number, response: RaftResponse | null, nowMs: number): void {
    const leader = this.#leader;
    if (leader === null) {
      if (this.#candidate.answered(from, seq, response, nowMs)) this.#lead(nowMs);
    } else if (response?.kind === 'heartBeat' && response.term > this.#member.currTerm) {
      // Step down if any follower reports a higher term. This is stricter than DLedger, which checks the term only when
      // it lacks a quorum. A member with a higher term and a shorter log can neither win an election nor follow, so it
      // would stay excluded until the next election. That election must use the higher term. Otherwise the current
      // leader would win again and the cycle would repeat.
      this.#increaseTermTo(response.term);
    } else if (leader.answered(from, seq, response, nowMs)) this.#becomeCandidate(this.#member.currTerm);
    else {
      this.#commitTo(leader.committable());
      leader.push(this.#commitIndex, nowMs);
    }
  }

  #commitPoint(): CommitIndex {
    const value = () => this.#commitIndex;
    return {
      get value() {
        return value();
      },
      raiseTo: (index) => this.#commitTo(index),
      cutTo: (index) => {
        this.#commitIndex = Math.min(this.#commitIndex, index);
      },
    };
  }

  #commitTo(index: number): void {
    this.#commitIndex = Math.max(this.#commitIndex, index);
  }
}
