import type { RaftEntry } from './entry.ts';

/** The subset of DLedger's result codes (`DLedgerResponseCode`) that members send or interpret. */
export const RaftCode = {
  SUCCESS: 200,
  NETWORK_ERROR: 302,
  UNSUPPORTED: 303,
  UNKNOWN_GROUP: 400,
  UNKNOWN_MEMBER: 401,
  UNEXPECTED_MEMBER: 402,
  EXPIRED_TERM: 403,
  NOT_LEADER: 404,
  NOT_FOLLOWER: 405,
  INCONSISTENT_STATE: 406,
  INCONSISTENT_TERM: 407,
  INCONSISTENT_INDEX: 408,
  INCONSISTENT_LEADER: 409,
  INDEX_OUT_OF_RANGE: 410,
  UNEXPECTED_ARGUMENT: 411,
  REPEATED_PUSH: 413,
  TERM_NOT_READY: 416,
  FALL_BEHIND_TOO_MUCH: 417,
  TAKE_LEADERSHIP_FAILED: 418,
  PUSH_REQUEST_IS_FULL: 421,
  LEADER_TRANSFERRING: 506,
} as const;

export type VoteResult =
  | 'UNKNOWN'
  | 'ACCEPT'
  | 'REJECT_UNKNOWN_LEADER'
  | 'REJECT_UNEXPECTED_LEADER'
  | 'REJECT_EXPIRED_VOTE_TERM'
  | 'REJECT_ALREADY_VOTED'
  | 'REJECT_ALREADY_HAS_LEADER'
  | 'REJECT_TERM_NOT_READY'
  | 'REJECT_TERM_SMALL_THAN_LEDGER'
  | 'REJECT_EXPIRED_LEDGER_TERM'
  | 'REJECT_SMALL_LEDGER_END_INDEX'
  | 'REJECT_TAKING_LEADERSHIP';

/**
 * Fields common to all requests. `localId` is the sender, `remoteId` the receiver, and `leaderId` the leader or
 * candidate.
 */
interface Envelope {
  readonly group: string;
  readonly localId: string;
  readonly remoteId: string;
  readonly leaderId: string;
  readonly term: number;
}

export interface VoteRequest extends Envelope {
  readonly kind: 'vote';
  /** The index of the candidate's last entry. For an empty log, this and `ledgerEndTerm` are -1. */
  readonly ledgerEndIndex: number;
  readonly ledgerEndTerm: number;
}

export interface HeartBeatRequest extends Envelope {
  readonly kind: 'heartBeat';
}

export type PushType = 'APPEND' | 'COMMIT' | 'COMPARE' | 'TRUNCATE';

export interface PushRequest extends Envelope {
  readonly kind: 'push';
  readonly type: PushType;
  readonly commitIndex: number;
  /** The pushed entries: none for COMMIT, one entry for COMPARE and TRUNCATE, and one or more for APPEND. */
  readonly entries: readonly RaftEntry[];
}

export type RaftRequest = VoteRequest | HeartBeatRequest | PushRequest;

export interface VoteResponse {
  readonly kind: 'vote';
  readonly code: number;
  readonly term: number;
  readonly voteResult: VoteResult;
}

export interface HeartBeatResponse {
  readonly kind: 'heartBeat';
  readonly code: number;
  readonly term: number;
}

export interface PushResponse {
  readonly kind: 'push';
  readonly code: number;
  readonly term: number;
  /** Index of the first entry in the request, or -1 for COMMIT. */
  readonly index: number;
  readonly count: number;
  /** `beginIndex` and `endIndex` give the range of the responder's log. Both are -1 if it is empty. */
  readonly beginIndex: number;
  readonly endIndex: number;
}

export type RaftResponse = VoteResponse | HeartBeatResponse | PushResponse;

/** An input to a node: a request from a peer, or the response to one of the node's requests. */
export type RaftInput =
  | { readonly kind: 'request'; readonly token: number; readonly request: RaftRequest }
  /** The response to the request that had this `seq`. `response` is null after a connection failure or timeout. */
  | { readonly kind: 'answer'; readonly from: string; readonly seq: number; readonly response: RaftResponse | null };

/** A request to send. Its response is passed back with the same `seq`. */
export interface OutgoingRequest {
  readonly to: string;
  readonly seq: number;
  readonly request: RaftRequest;
}

/** The response to the incoming request identified by `token`. Each token gets exactly one response. */
export interface OutgoingResponse {
  readonly token: number;
  readonly response: RaftResponse;
}
