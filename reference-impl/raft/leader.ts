import { EntryDispatcher } from './dispatcher.ts';
import { HeartBeatRound } from './heartbeat.ts';
import type { RaftLog } from './log.ts';
import { type PushRequest, RaftCode, type RaftResponse } from './messages.ts';
import { quorumOf, type RaftOptions } from './options.ts';
import type { Outbox } from './outbox.ts';

/** The state of a leader for one term: its heartbeat rounds and one dispatcher per follower. */
export class Leader {
  readonly #options: RaftOptions;
  readonly #log: RaftLog;
  readonly #outbox: Outbox;
  readonly #term: number;
  /**
   * The index that must be applied before this leader serves requests. For a state machine this is the leader's initial
   * empty entry, and for a commit log the last entry that existed at the election.
   */
  readonly servingIndex: number;
  readonly #dispatchers = new Map<string, EntryDispatcher>();
  /** Followers that accepted a heartbeat and have not failed a request since. */
  readonly #alive = new Set<string>();
  #round: HeartBeatRound | null = null;
  #nextHeartBeatMs: number;
  #quorumSeenMs: number;

  constructor(options: RaftOptions, log: RaftLog, outbox: Outbox, term: number, nowMs: number) {
    this.#options = options;
    this.#log = log;
    this.#outbox = outbox;
    this.#term = term;
    this.servingIndex = options.kind === 'STATE_MACHINE' ? log.endIndex + 1 : log.endIndex;
    this.#nextHeartBeatMs = nowMs;
    this.#quorumSeenMs = nowMs;
    for (const peer of options.peerIds) {
      if (peer !== options.selfId)
        this.#dispatchers.set(peer, new EntryDispatcher(log, options.timings, outbox.nextSeq));
    }
  }

  /** Advances the heartbeat timers. Returns true if the leader must step down. */
  turn(nowMs: number): boolean {
    const { heartBeatTimeIntervalMs, maxHeartBeatLeak } = this.#options.timings;
    if (this.#round?.decided(nowMs) && this.#finish(this.#round, nowMs)) return true;
    if (nowMs - this.#quorumSeenMs > heartBeatTimeIntervalMs * maxHeartBeatLeak) return true;
    if (this.#round !== null || nowMs < this.#nextHeartBeatMs) return false;
    return this.#startHeartBeat(nowMs);
  }

  /** Processes a heartbeat or push response. Returns true if the leader must step down. */
  answered(from: string, seq: number, response: RaftResponse | null, nowMs: number): boolean {
    if (response === null) this.#alive.delete(from);
    else if (response.kind === 'heartBeat' && response.code === RaftCode.SUCCESS) this.#alive.add(from);
    const round = this.#round;
    if (round?.seq !== seq) {
      if (response?.kind === 'heartBeat') return false;
      this.#dispatchers.get(from)?.answered(seq, response?.kind === 'push' ? response : null, nowMs);
      return false;
    }
    round.count(from, response?.kind === 'heartBeat' ? response : null);
    return round.decided(nowMs) && this.#finish(round, nowMs);
  }

  push(commitIndex: number, nowMs: number): void {
    const { group, selfId } = this.#options;
    for (const [to, dispatcher] of this.#dispatchers) {
      for (const { seq, type, entries } of dispatcher.due(nowMs)) {
        const envelope = { group, localId: selfId, remoteId: to, leaderId: selfId, term: this.#term };
        const request: PushRequest = { kind: 'push', ...envelope, type, commitIndex, entries };
        this.#outbox.request({ to, seq, request });
      }
    }
  }

  isAlive(peer: string): boolean {
    return this.#alive.has(peer);
  }

  /** Returns the highest index known to be replicated on `peer`, or -1. */
  matchIndexOf(peer: string): number {
    return this.#dispatchers.get(peer)?.matchIndex ?? -1;
  }

  /**
   * Returns the highest index that a majority has on disk. For a state machine's log, returns -1 unless that entry is
   * from the current term, as Raft requires. DLedger does not apply that rule, but peers cannot observe the difference
   * (see `LogKind`).
   */
  committable(): number {
    const watermarks = [this.#log.stableIndex, ...[...this.#dispatchers.values()].map(({ matchIndex }) => matchIndex)];
    watermarks.sort((a, b) => b - a);
    const reached = watermarks[quorumOf(this.#options) - 1]!;
    const counts = this.#options.kind === 'COMMIT_LOG' || this.#log.entry(reached)?.term === this.#term;
    return counts ? reached : -1;
  }

  #startHeartBeat(nowMs: number): boolean {
    const { group, selfId, peerIds, timings } = this.#options;
    const deadlineMs = nowMs + timings.heartBeatTimeIntervalMs;
    const round = new HeartBeatRound(this.#outbox.nextSeq(), deadlineMs, peerIds.length, quorumOf(this.#options));
    const envelope = { group, localId: selfId, leaderId: selfId, term: this.#term };
    this.#round = round;
    this.#nextHeartBeatMs = deadlineMs;
    this.#outbox.broadcast(round.seq, (remoteId) => ({ kind: 'heartBeat', ...envelope, remoteId }));
    return round.decided(nowMs) && this.#finish(round, nowMs);
  }

  #finish(round: HeartBeatRound, nowMs: number): boolean {
    this.#round = null;
    const outcome = round.outcome();
    if (outcome === 'QUORUM') this.#quorumSeenMs = nowMs;
    if (outcome === 'SEND_AGAIN') this.#nextHeartBeatMs = nowMs;
    return outcome === 'OTHER_LEADER';
  }
}
