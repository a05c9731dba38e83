import type { Random } from '../base/random.ts';

/** Raft timings, in ms. All members of a group must use the same values. */
export interface RaftTimings {
  readonly heartBeatTimeIntervalMs: number;
  /** The number of missed heartbeat intervals after which a follower starts an election or a leader steps down. */
  readonly maxHeartBeatLeak: number;
  readonly minVoteIntervalMs: number;
  readonly maxVoteIntervalMs: number;
  /** How long a leader waits before resending an append, and how long a follower waits for a missing predecessor. */
  readonly maxPushTimeOutMs: number;
  readonly requestTimeoutMs: number;
}

/** The defaults of `DLedgerConfig` in 0.3.1.2. */
export const dledgerTimings: RaftTimings = {
  heartBeatTimeIntervalMs: 2000,
  maxHeartBeatLeak: 3,
  minVoteIntervalMs: 300,
  maxVoteIntervalMs: 1000,
  maxPushTimeOutMs: 1000,
  requestTimeoutMs: 3000,
};

export interface RaftOptions {
  readonly group: string;
  readonly selfId: string;
  /** The ids of all members, including this one. */
  readonly peerIds: readonly string[];
  /** Size of a data segment. It determines entry positions, so it must be the same on all members. */
  readonly segmentBytes: number;
  readonly timings: RaftTimings;
  readonly random: Random;
  readonly kind: LogKind;
}

/**
 * The purpose of a Raft log, which determines its commit rule.
 * - STATE_MACHINE: entries are applied in order from the start. A new leader appends an empty entry, and entries from
 *   earlier terms are committed only together with it.
 * - COMMIT_LOG: the log is the message store, so there is no empty entry. As in DLedger, an entry from an earlier term
 *   is committed once a majority has it. Entries acknowledged in the leader's own term are safe, but across three
 *   successive leaders an unacknowledged entry can become visible and then be replaced (figure 8 of the Raft paper).
 *   Committed entries may therefore be truncated.
 */
export type LogKind = 'STATE_MACHINE' | 'COMMIT_LOG';

export function quorumOf(options: RaftOptions): number {
  return Math.floor(options.peerIds.length / 2) + 1;
}
