import type { RaftLog } from './log.ts';
import type { MemberState } from './member.ts';
import type { RaftResponse, VoteRequest } from './messages.ts';
import { quorumOf, type RaftOptions } from './options.ts';
import type { Outbox } from './outbox.ts';
import { respondToVote, VoteRound } from './vote.ts';

/**
 * Decides when a candidate requests votes, and in which term. A candidate retries in the same term if another member is
 * the leader or too few members responded, so that a member that merely lost its connection does not inflate the
 * group's term. After startup, a candidate requests votes immediately, in its persisted term. Source:
 * `DLedgerLeaderElector.maintainAsCandidate` in 0.3.1.2.
 */
export class Candidate {
  readonly #options: RaftOptions;
  readonly #member: MemberState;
  readonly #log: RaftLog;
  readonly #outbox: Outbox;
  #round: VoteRound | null = null;
  #nextVoteMs = 0;
  #nextTermFirst = false;
  /**
   * True after this member has seen a higher term. The member adopts that term immediately, and then waits one vote
   * interval for that term's leader before it requests votes.
   */
  #mustIncreaseTerm = false;
  #retriesSoon = false;

  constructor(options: RaftOptions, member: MemberState, log: RaftLog, outbox: Outbox) {
    this.#options = options;
    this.#member = member;
    this.#log = log;
    this.#outbox = outbox;
  }

  increaseTermNext(): void {
    this.#mustIncreaseTerm = true;
    this.#retriesSoon = false;
  }

  /**
   * Starts an election for the next term with a shortened delay, to win a leadership transfer before others time out.
   */
  takeLeadership(): void {
    this.#mustIncreaseTerm = true;
    this.#retriesSoon = true;
  }

  /** Called on becoming a follower, so that the next election starts in the current term. */
  followed(): void {
    this.#nextTermFirst = false;
    this.#mustIncreaseTerm = false;
  }

  /** Abandons the current vote round. Late responses to it are ignored. */
  abandon(): void {
    this.#round = null;
    this.#retriesSoon = false;
  }

  /** Advances the election timers. Returns true if the election is won. */
  turn(nowMs: number): boolean {
    if (this.#round !== null) return this.#round.decided(nowMs) && this.#finish(this.#round, nowMs);
    if (nowMs < this.#nextVoteMs && !this.#mustIncreaseTerm) return false;
    if (this.#mustIncreaseTerm || this.#nextTermFirst) this.#member.nextTerm();
    this.#nextTermFirst = false;
    if (!this.#mustIncreaseTerm) return this.#start(nowMs);
    this.#mustIncreaseTerm = false;
    this.#nextVoteMs = nowMs + this.#intervalMs();
    return false;
  }

  /** Processes a vote response. Returns true if the election is won. */
  answered(from: string, seq: number, response: RaftResponse | null, nowMs: number): boolean {
    const round = this.#round;
    if (round?.seq !== seq) return false;
    round.count(from, response?.kind === 'vote' ? response : null);
    return round.decided(nowMs) && this.#finish(round, nowMs);
  }

  #start(nowMs: number): boolean {
    const { group, selfId, peerIds, timings, random } = this.#options;
    const heartBeatMs = timings.heartBeatTimeIntervalMs;
    const deadlineMs = nowMs + heartBeatMs + random.int(heartBeatMs / 2);
    const { currTerm: term } = this.#member;
    const round = new VoteRound(term, this.#outbox.nextSeq(), deadlineMs, peerIds.length, quorumOf(this.#options));
    this.#round = round;
    const requestTo = (remoteId: string): VoteRequest => ({
      kind: 'vote',
      group,
      localId: selfId,
      remoteId,
      leaderId: selfId,
      term,
      ledgerEndIndex: this.#log.endIndex,
      ledgerEndTerm: this.#log.endTerm,
    });
    round.count(selfId, respondToVote(this.#member, this.#log, this.#options, requestTo(selfId), true).response);
    this.#outbox.broadcast(round.seq, requestTo);
    return round.decided(nowMs) && this.#finish(round, nowMs);
  }

  #finish(round: VoteRound, nowMs: number): boolean {
    const { heartBeatTimeIntervalMs, maxHeartBeatLeak, maxVoteIntervalMs } = this.#options.timings;
    this.#round = null;
    this.#nextVoteMs = nowMs + this.#intervalMs();
    this.#nextTermFirst = false;
    switch (round.outcome()) {
      case 'PASSED':
        return true;
      case 'LARGER_TERM':
        this.#member.becomeCandidate(round.knownMaxTerm);
        this.#nextTermFirst = true;
        break;
      case 'HAS_LEADER':
        this.#nextVoteMs += heartBeatTimeIntervalMs * maxHeartBeatLeak;
        break;
      case 'BIGGER_LEDGER':
        this.#nextVoteMs += maxVoteIntervalMs;
        break;
      case 'REVOTE_IMMEDIATELY':
        this.#nextVoteMs = nowMs;
        break;
      case 'WAIT_TO_VOTE_NEXT':
        this.#nextTermFirst = true;
        break;
      default:
    }
    return false;
  }

  #intervalMs(): number {
    const { minVoteIntervalMs, maxVoteIntervalMs } = this.#options.timings;
    if (this.#retriesSoon) return this.#options.random.int(minVoteIntervalMs / 3);
    return minVoteIntervalMs + this.#options.random.int(maxVoteIntervalMs - minVoteIntervalMs);
  }
}
