import type { MemberState } from './member.ts';
import { RaftCode, type VoteRequest, type VoteResponse, type VoteResult } from './messages.ts';
import type { RaftOptions } from './options.ts';

interface LogEnd {
  readonly endIndex: number;
  readonly endTerm: number;
}

/**
 * Computes the response to a vote request and records the vote. `fromSelf` marks the member's own request. Adopting a
 * higher term is left to the caller. Logs are compared before terms, so a stale candidate cannot raise the terms of the
 * others. Source: `DLedgerLeaderElector.handleVote` in 0.3.1.2.
 */
export function respondToVote(
  member: MemberState,
  log: LogEnd,
  options: RaftOptions,
  request: VoteRequest,
  fromSelf: boolean,
): { readonly response: VoteResponse; readonly mustIncreaseTerm: boolean } {
  const { voteResult, term } = decideVote(member, log, options, request, fromSelf);
  if (voteResult === 'ACCEPT') member.currVoteFor = request.leaderId;
  const mustIncreaseTerm = voteResult === 'REJECT_TERM_NOT_READY';
  return { response: { kind: 'vote', code: RaftCode.SUCCESS, term, voteResult }, mustIncreaseTerm };
}

function decideVote(
  member: MemberState,
  log: LogEnd,
  { peerIds, selfId }: RaftOptions,
  request: VoteRequest,
  fromSelf: boolean,
): { voteResult: VoteResult; term: number } {
  const localTerm = member.currTerm;
  if (!peerIds.includes(request.leaderId)) return { voteResult: 'REJECT_UNKNOWN_LEADER', term: localTerm };
  if (!fromSelf && request.leaderId === selfId) return { voteResult: 'REJECT_UNEXPECTED_LEADER', term: localTerm };
  if (request.ledgerEndTerm < log.endTerm) return { voteResult: 'REJECT_EXPIRED_LEDGER_TERM', term: localTerm };
  if (request.ledgerEndTerm === log.endTerm && request.ledgerEndIndex < log.endIndex) {
    return { voteResult: 'REJECT_SMALL_LEDGER_END_INDEX', term: localTerm };
  }
  if (request.term < localTerm) return { voteResult: 'REJECT_EXPIRED_VOTE_TERM', term: localTerm };
  if (request.term > localTerm) return { voteResult: 'REJECT_TERM_NOT_READY', term: localTerm };
  if (member.currVoteFor !== null && member.currVoteFor !== request.leaderId) {
    const voteResult = member.leaderId === null ? 'REJECT_ALREADY_VOTED' : 'REJECT_ALREADY_HAS_LEADER';
    return { voteResult, term: localTerm };
  }
  if (request.term < log.endTerm) return { voteResult: 'REJECT_TERM_SMALL_THAN_LEDGER', term: log.endTerm };
  return { voteResult: 'ACCEPT', term: localTerm };
}

export type VoteOutcome =
  | 'PASSED'
  | 'REVOTE_IMMEDIATELY'
  | 'WAIT_TO_REVOTE'
  | 'WAIT_TO_VOTE_NEXT'
  /** Another member is leader: retry in this term after a full heartbeat timeout. */
  | 'HAS_LEADER'
  /** Too many voters have longer logs: retry in this term after an extra `maxVoteIntervalMs`. */
  | 'BIGGER_LEDGER'
  /** A voter reported a higher term. */
  | 'LARGER_TERM';

export class VoteRound {
  readonly term: number;
  readonly seq: number;
  readonly deadlineMs: number;
  readonly #peers: number;
  readonly #quorum: number;
  readonly #answered = new Set<string>();
  #valid = 0;
  #accepted = 0;
  #notReady = 0;
  #biggerLedger = 0;
  #hasLeader = false;
  knownMaxTerm = -1;

  constructor(term: number, seq: number, deadlineMs: number, peers: number, quorum: number) {
    this.term = term;
    this.seq = seq;
    this.deadlineMs = deadlineMs;
    this.#peers = peers;
    this.#quorum = quorum;
  }

  /** Counts a peer's response, or null for a failed request. Duplicates are ignored. */
  count(peer: string, response: VoteResponse | null): void {
    if (this.#answered.has(peer)) return;
    this.#answered.add(peer);
    if (response === null || response.voteResult === 'UNKNOWN') return;
    this.#valid++;
    switch (response.voteResult) {
      case 'ACCEPT':
        this.#accepted++;
        break;
      case 'REJECT_TERM_NOT_READY':
        this.#notReady++;
        break;
      case 'REJECT_ALREADY_HAS_LEADER':
        this.#hasLeader = true;
        break;
      case 'REJECT_EXPIRED_VOTE_TERM':
      case 'REJECT_TERM_SMALL_THAN_LEDGER':
        this.knownMaxTerm = Math.max(this.knownMaxTerm, response.term);
        break;
      case 'REJECT_EXPIRED_LEDGER_TERM':
      case 'REJECT_SMALL_LEDGER_END_INDEX':
        this.#biggerLedger++;
        break;
      default:
    }
  }

  decided(nowMs: number): boolean {
    return (
      this.#hasLeader ||
      this.#accepted + this.#notReady >= this.#quorum ||
      this.#answered.size === this.#peers ||
      nowMs >= this.deadlineMs
    );
  }

  /** Returns the outcome of this vote round. If several outcomes apply, the first in the order below is returned. */
  outcome(): VoteOutcome {
    if (this.knownMaxTerm > this.term) return 'LARGER_TERM';
    if (this.#hasLeader) return 'HAS_LEADER';
    if (this.#valid < this.#quorum) return 'WAIT_TO_REVOTE';
    if (this.#valid - this.#biggerLedger < this.#quorum) return 'BIGGER_LEDGER';
    if (this.#accepted >= this.#quorum) return 'PASSED';
    if (this.#accepted + this.#notReady >= this.#quorum) return 'REVOTE_IMMEDIATELY';
    return 'WAIT_TO_VOTE_NEXT';
  }
}
