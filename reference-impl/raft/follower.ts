import { type RaftEntry, sameEntry } from './entry.ts';
import type { RaftLog } from './log.ts';
import type { MemberState } from './member.ts';
import type { LogKind } from './options.ts';
import { type OutgoingResponse, type PushRequest, type PushResponse, RaftCode } from './messages.ts';

const waitingAppendsMax = 1000;

export interface CommitIndex {
  readonly value: number;
  /** Raises the commit index to `index`, but never lowers it. */
  raiseTo(index: number): void;
  /** Lowers the commit index to `index` after the entries beyond it were truncated. */
  cutTo(index: number): void;
}

interface WaitingAppend {
  readonly token: number;
  readonly request: PushRequest;
  readonly sinceMs: number;
}

/**
 * The follower's side of replication. Appends that arrive out of order wait for their predecessors, with limits on
 * number and time. Source: `DLedgerEntryPusher.EntryHandler` in 0.3.1.2, plus the two checks marked "Stricter than
 * DLedger".
 */
export class Follower {
  readonly #member: MemberState;
  readonly #log: RaftLog;
  readonly #commitIndex: CommitIndex;
  readonly #kind: LogKind;
  readonly #waiting = new Map<number, WaitingAppend>();

  constructor(member: MemberState, log: RaftLog, kind: LogKind, commitIndex: CommitIndex) {
    this.#member = member;
    this.#kind = kind;
    this.#log = log;
    this.#commitIndex = commitIndex;
  }

  /** Handles a push. Returns its response, if ready, and the responses to any waiting appends that it resolves. */
  push(token: number, request: PushRequest, nowMs: number): OutgoingResponse[] {
    const member = this.#member;
    if (member.role !== 'FOLLOWER') return [this.#answer(token, request, RaftCode.NOT_FOLLOWER)];
    if (request.term !== member.currTerm) return [this.#answer(token, request, RaftCode.INCONSISTENT_TERM)];
    if (request.leaderId !== member.leaderId) return [this.#answer(token, request, RaftCode.INCONSISTENT_LEADER)];
    switch (request.type) {
      case 'COMMIT':
        this.#commit(request);
        return [this.#answer(token, request, RaftCode.SUCCESS)];
      case 'COMPARE':
        return [...this.dropWaiting(), this.#answer(token, request, this.#compare(request))];
      case 'TRUNCATE':
        return [...this.dropWaiting(), this.#answer(token, request, this.#truncate(request))];
      default:
        return this.#append(token, request, nowMs);
    }
  }

  /** Rejects the appends whose predecessors did not arrive in time, which makes the leader restart with COMPARE. */
  expire(nowMs: number, afterMs: number): OutgoingResponse[] {
    const answers: OutgoingResponse[] = [];
    for (const [index, { token, request, sinceMs }] of this.#waiting) {
      if (nowMs - sinceMs <= afterMs) continue;
      this.#waiting.delete(index);
      answers.push(this.#answer(token, request, RaftCode.INCONSISTENT_STATE));
    }
    return answers;
  }

  /** Rejects all waiting appends with a code that the leader ignores. */
  dropWaiting(): OutgoingResponse[] {
    const answers = [...this.#waiting.values()].map(({ token, request }) =>
      this.#answer(token, request, RaftCode.INCONSISTENT_INDEX),
    );
    this.#waiting.clear();
    return answers;
  }

  #compare(request: PushRequest): number {
    const wanted = request.entries[0];
    const storedEntry = wanted && this.#log.entry(wanted.index);
    return wanted && storedEntry && sameEntry(wanted, storedEntry) ? RaftCode.SUCCESS : RaftCode.INCONSISTENT_STATE;
  }

  #truncate(request: PushRequest): number {
    const entry = request.entries[0];
    if (entry === undefined) return RaftCode.INCONSISTENT_STATE;
    const storedEntry = this.#log.entry(entry.index);
    const same = storedEntry !== undefined && sameEntry(storedEntry, entry);
    // Stricter than DLedger: entries of the current term came from this leader, so a delayed TRUNCATE must not remove
    // them.
    const isLate = this.#log.endTerm === this.#member.currTerm && entry.index <= this.#log.endIndex;
    if (isLate) return same ? RaftCode.SUCCESS : RaftCode.INCONSISTENT_STATE;
    if (!same && this.#kind === 'COMMIT_LOG') return this.#beginAnew(entry, request);
    // Stricter than DLedger: the log of a state machine never truncates committed entries.
    const kept = same ? entry.index : entry.index - 1;
    if (kept < this.#commitIndex.value && this.#kind === 'STATE_MACHINE') return RaftCode.INCONSISTENT_STATE;
    if (!this.#log.accepts(entry)) return RaftCode.INCONSISTENT_STATE;
    this.#log.replaceFrom(entry);
    this.#commitIndex.cutTo(kept);
    this.#commit(request);
    return RaftCode.SUCCESS;
  }

  /**
   * Discards the whole log and restarts it at `entry`. This is needed when the leader has found no common entry back to
   * the start of its own log. The leader may have deleted older segments, so the local entries cannot be verified.
   */
  #beginAnew(entry: RaftEntry, request: PushRequest): number {
    if (!this.#log.canBeginWith(entry)) return RaftCode.INCONSISTENT_STATE;
    this.#log.beginAnew(entry);
    this.#commitIndex.cutTo(entry.index - 1);
    this.#commit(request);
    return RaftCode.SUCCESS;
  }

  #append(token: number, request: PushRequest, nowMs: number): OutgoingResponse[] {
    const first = request.entries[0];
    if (first === undefined) return [this.#answer(token, request, RaftCode.INCONSISTENT_STATE)];
    if (first.index <= this.#log.endIndex) {
      const same = request.entries.every((entry) => {
        const storedEntry = this.#log.entry(entry.index);
        return storedEntry !== undefined && sameEntry(storedEntry, entry);
      });
      return [this.#answer(token, request, same ? RaftCode.SUCCESS : RaftCode.INCONSISTENT_STATE)];
    }
    if (this.#waiting.has(first.index)) return [this.#answer(token, request, RaftCode.REPEATED_PUSH)];
    if (this.#waiting.size >= waitingAppendsMax) {
      return [this.#answer(token, request, RaftCode.PUSH_REQUEST_IS_FULL)];
    }
    this.#waiting.set(first.index, { token, request, sinceMs: nowMs });
    return this.#writeWaiting();
  }

  #writeWaiting(): OutgoingResponse[] {
    const answers: OutgoingResponse[] = [];
    for (;;) {
      const next = this.#waiting.get(this.#log.endIndex + 1);
      if (next === undefined) return answers;
      this.#waiting.delete(this.#log.endIndex + 1);
      const { token, request } = next;
      const ok = this.#write(request);
      if (ok) this.#commit(request);
      answers.push(this.#answer(token, request, ok ? RaftCode.SUCCESS : RaftCode.INCONSISTENT_STATE));
      if (!ok) return answers;
    }
  }

  #write(request: PushRequest): boolean {
    for (const entry of request.entries) {
      const follows = entry.index === this.#log.endIndex + 1 && entry.term >= this.#log.endTerm;
      if (!follows || !this.#log.accepts(entry)) return false;
      this.#log.append(entry);
    }
    return true;
  }

  #commit({ commitIndex }: PushRequest): void {
    this.#commitIndex.raiseTo(Math.min(commitIndex, this.#log.endIndex));
  }

  #answer(token: number, request: PushRequest, code: number): OutgoingResponse {
    const response: PushResponse = {
      kind: 'push',
      code,
      term: this.#member.currTerm,
      index: request.entries[0]?.index ?? -1,
      count: request.entries.length,
      beginIndex: this.#log.beginIndex,
      endIndex: this.#log.endIndex,
    };
    return { token, response };
  }
}
