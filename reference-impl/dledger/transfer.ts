// LEADERSHIP_TRANSFER (51005). An admin tool, or the leader itself, asks the leader to hand over to another member. The
// leader stops appending and forwards the request with its last index. The transferee catches up, starts an election
// for the next term, and responds with code and term when the election ends.
// Source: DLedgerServer.handleLeadershipTransfer and DLedgerLeaderElector in 0.3.1.2.
import type { Clock } from '../base/clock.ts';
import { RaftCode } from '../raft/messages.ts';
import type { RaftNode } from '../raft/node.ts';
import { type JsonBean, decodeBean, encodeBean, beanInteger, beanString } from './json-body.ts';

export interface TransferRequest {
  readonly group: string;
  readonly localId: string;
  readonly remoteId: string;
  readonly leaderId: string;
  readonly term: number;
  readonly transferId: string;
  readonly transfereeId: string;
  readonly takeLeadershipLedgerIndex: number;
}

export interface TransferResponse {
  readonly code: number;
  readonly term: number;
}

export function encodeTransferRequest(request: TransferRequest): Buffer {
  return encodeBean({ code: RaftCode.SUCCESS, ...request });
}

/** Throws BODY_MALFORMED. */
export function decodeTransferRequest(body: Uint8Array | null): TransferRequest {
  const bean = decodeBean(body);
  return {
    group: beanString(bean, 'group'),
    localId: beanString(bean, 'localId'),
    remoteId: beanString(bean, 'remoteId'),
    leaderId: beanString(bean, 'leaderId'),
    term: beanInteger(bean, 'term', -1),
    transferId: beanString(bean, 'transferId'),
    transfereeId: beanString(bean, 'transfereeId'),
    takeLeadershipLedgerIndex: beanInteger(bean, 'takeLeadershipLedgerIndex', -1),
  };
}

export function encodeTransferResponse({ code, term }: TransferResponse): Buffer {
  const bean: JsonBean = { code, term };
  return encodeBean(bean);
}

/** Throws BODY_MALFORMED. */
export function decodeTransferResponse(body: Uint8Array | null): TransferResponse {
  const bean = decodeBean(body);
  return { code: beanInteger(bean, 'code', RaftCode.SUCCESS), term: beanInteger(bean, 'term', -1) };
}

/**
 * The limit on how far a new leader may lag. A member can receive leadership only if it is fewer than this many entries
 * behind the leader.
 */
const transfereeLagLimitEntries = 1000;
const catchUpMs = 1000;
const pollIntervalMs = 10;

export interface LeadershipTransferOptions {
  readonly node: RaftNode;
  readonly group: string;
  readonly selfId: string;
  readonly peerIds: readonly string[];
  readonly clock: Clock;
  /** How long the transferee waits for its election to finish, in ms. */
  readonly voteMs: number;
  readonly send: (to: string, request: TransferRequest) => Promise<TransferResponse | null>;
}

/** Implements both sides of a leadership transfer for one member. */
export class LeadershipTransfer {
  readonly #options: LeadershipTransferOptions;

  constructor(options: LeadershipTransferOptions) {
    this.#options = options;
  }

  handle(request: TransferRequest): Promise<TransferResponse> | TransferResponse {
    const { selfId, group } = this.#options;
    if (request.remoteId !== selfId) return this.#answer(RaftCode.UNKNOWN_MEMBER);
    if (request.group !== group) return this.#answer(RaftCode.UNKNOWN_GROUP);
    if (request.transferId === selfId) return this.transferTo(request.transfereeId, request.term);
    if (request.transfereeId === selfId) return this.#takeLeadership(request);
    return this.#answer(RaftCode.UNEXPECTED_ARGUMENT);
  }

  /**
   * Transfers leadership from this member, the leader, to `transfereeId`. If the transfer fails, this member remains
   * the leader.
   */
  async transferTo(transfereeId: string, term: number): Promise<TransferResponse> {
    const { node, group, selfId, peerIds, send } = this.#options;
    const { role, currTerm, endIndex } = node.status;
    if (!peerIds.includes(transfereeId)) return this.#answer(RaftCode.UNKNOWN_MEMBER);
    if (term !== currTerm) return this.#answer(RaftCode.INCONSISTENT_TERM);
    if (role !== 'LEADER') return this.#answer(RaftCode.NOT_LEADER);
    if (endIndex - node.matchIndexOf(transfereeId) >= transfereeLagLimitEntries)
      return this.#answer(RaftCode.FALL_BEHIND_TOO_MUCH);
    if (node.transferee !== null) return this.#answer(RaftCode.LEADER_TRANSFERRING);
    node.setTransferee(transfereeId);
    const ids = { localId: selfId, remoteId: transfereeId, leaderId: selfId, transferId: selfId, transfereeId };
    const response = await send(transfereeId, { group, term, ...ids, takeLeadershipLedgerIndex: endIndex });
    if (node.status.currTerm === term) node.setTransferee(null);
    return response ?? this.#answer(RaftCode.NETWORK_ERROR);
  }

  async #takeLeadership(request: TransferRequest): Promise<TransferResponse> {
    const { node, voteMs } = this.#options;
    const status = () => node.status;
    if (request.transferId !== status().leaderId) return this.#answer(RaftCode.INCONSISTENT_LEADER);
    const caughtUp = await this.#until(catchUpMs, () => status().endIndex >= request.takeLeadershipLedgerIndex);
    if (!caughtUp) return this.#answer(RaftCode.TAKE_LEADERSHIP_FAILED);
    if (request.term !== status().currTerm) return this.#answer(RaftCode.INCONSISTENT_TERM);
    node.takeLeadership();
    await this.#until(voteMs, () => status().role !== 'CANDIDATE' || status().currTerm > request.term + 1);
    const { role, currTerm } = status();
    const leads = role === 'LEADER' && currTerm === request.term + 1;
    return this.#answer(leads ? RaftCode.SUCCESS : RaftCode.TAKE_LEADERSHIP_FAILED);
  }

  #until(deadlineMs: number, condition: () => boolean): Promise<boolean> {
    const { clock } = this.#options;
    const endMs = clock.nowMs() + deadlineMs;
    return new Promise((resolve) => {
      const poll = () => {
        if (condition()) resolve(true);
        else if (clock.nowMs() >= endMs) resolve(false);
        else clock.after(pollIntervalMs, poll);
      };
      poll();
    });
  }

  #answer(code: number): TransferResponse {
    return { code, term: this.#options.node.status.currTerm };
  }
}

/**
 * Chooses the target of an automatic leadership transfer: the live preferred member with the least lag. Returns null if
 * there is none, or if this member is itself preferred. Called once a second.
 */
export function preferredTransferee(node: RaftNode, selfId: string, preferred: readonly string[]): string | null {
  const { role, endIndex } = node.status;
  if (role !== 'LEADER' || node.transferee !== null || preferred.includes(selfId)) return null;
  const behind = (peer: string) => endIndex - node.matchIndexOf(peer);
  const able = preferred.filter((peer) => node.isAlive(peer) && behind(peer) < transfereeLagLimitEntries);
  return able.sort((a, b) => behind(a) - behind(b))[0] ?? null;
}
