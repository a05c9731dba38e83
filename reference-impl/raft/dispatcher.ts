import { assert } from '../base/assert.ts';
import { type RaftEntry, entrySize } from './entry.ts';
import type { RaftLog } from './log.ts';
import { type PushResponse, type PushType, RaftCode } from './messages.ts';
import type { RaftTimings } from './options.ts';

/** A push request to send, without the envelope that the leader adds. */
export interface OutgoingPush {
  readonly seq: number;
  readonly type: PushType;
  /** The entries to send: none for COMMIT, one entry for COMPARE and TRUNCATE, and consecutive entries for APPEND. */
  readonly entries: readonly RaftEntry[];
}

/** An APPEND that is in flight. */
interface InFlightAppend {
  readonly count: number;
  readonly bytes: number;
  atMs: number;
}

const restartPauseMs = 500;
const pipelineMax = 1000;
const pipelineBytesMax = 33554432;
/**
 * The size limit of one APPEND batch. DLedger 0.3.1.2 accepts batches even if its own `enableBatchPush` setting is off.
 */
const batchBytesMax = 262144;
const commitPauseMs = 1000;

/**
 * Replicates the leader's log to one follower. It finds the last common entry (COMPARE, one entry at a time), makes the
 * follower truncate after it (TRUNCATE), and then pipelines the entries (APPEND).
 */
export class EntryDispatcher {
  /** The highest index up to which the follower's log is known to match the leader's. */
  matchIndex = -1;
  #phase: 'COMPARE' | 'TRUNCATE' | 'APPEND' = 'COMPARE';
  #index = -1;
  #waitingSeq: number | null = null;
  #sentAtMs = 0;
  #pauseUntilMs = 0;
  /** Unacknowledged appends, keyed by their first index in ascending order. */
  readonly #unacknowledged = new Map<number, InFlightAppend>();
  #unacknowledgedBytes = 0;
  /** The sequence number at which the current APPEND phase began. Responses with a lower number are stale. */
  #appendPhaseStartSeq = 0;
  #lastPushMs = 0;
  readonly #log: RaftLog;
  readonly #timings: RaftTimings;
  readonly #nextSeq: () => number;

  constructor(log: RaftLog, timings: RaftTimings, nextSeq: () => number) {
    this.#log = log;
    this.#timings = timings;
    this.#nextSeq = nextSeq;
  }

  due(nowMs: number): OutgoingPush[] {
    if (this.#phase === 'APPEND') return this.#dueAppends(nowMs);
    if (this.#waitingSeq !== null) {
      if (nowMs - this.#sentAtMs <= this.#timings.requestTimeoutMs) return [];
      this.#restart(nowMs, 0);
    }
    if (nowMs < this.#pauseUntilMs || this.#log.endIndex < 0) return [];
    if (this.#phase === 'COMPARE' && (this.#index < 0 || this.#index > this.#log.endIndex)) {
      this.#index = this.#log.endIndex;
    }
    // If the entry to compare has been deleted since the last response, the comparison cannot go back any further.
    // Truncate the follower at the start of the leader's log instead.
    if (this.#index < this.#log.beginIndex) this.#truncateAt(this.#log.beginIndex);
    this.#waitingSeq = this.#nextSeq();
    this.#sentAtMs = nowMs;
    return [{ seq: this.#waitingSeq, type: this.#phase, entries: [this.#entry(this.#index)] }];
  }

  #dueAppends(nowMs: number): OutgoingPush[] {
    const pushes: OutgoingPush[] = [];
    const oldest = this.#unacknowledged.entries().next().value;
    const isDueAgain = oldest !== undefined && nowMs - oldest[1].atMs > this.#timings.maxPushTimeOutMs;
    // The follower needs entries that have been deleted, so restart with COMPARE (DLedger:
    // INDEX_LESS_THAN_LOCAL_BEGIN).
    if ((isDueAgain ? oldest[0] : this.#index) < this.#log.beginIndex) {
      this.#restart(nowMs, 0);
      return this.due(nowMs);
    }
    if (isDueAgain) {
      const [first, sent] = oldest;
      const entries = Array.from({ length: sent.count }, (_, i) => this.#entry(first + i));
      pushes.push({ seq: this.#nextSeq(), type: 'APPEND', entries });
      sent.atMs = nowMs;
    }
    while (this.#index <= this.#log.endIndex && this.#hasRoom) pushes.push(this.#nextAppend(nowMs));
    if (this.#unacknowledged.size === 0 && nowMs - this.#lastPushMs > commitPauseMs) {
      pushes.push({ seq: this.#nextSeq(), type: 'COMMIT', entries: [] });
    }
    if (pushes.length > 0) this.#lastPushMs = nowMs;
    return pushes;
  }

  get #hasRoom(): boolean {
    return this.#unacknowledged.size < pipelineMax && this.#unacknowledgedBytes < pipelineBytesMax;
  }

  #nextAppend(nowMs: number): OutgoingPush {
    const entries: RaftEntry[] = [];
    let bytes = 0;
    while (this.#index <= this.#log.endIndex && bytes < batchBytesMax) {
      const entry = this.#entry(this.#index++);
      bytes += entrySize(entry.body);
      entries.push(entry);
    }
    this.#unacknowledged.set(entries[0]!.index, { count: entries.length, bytes, atMs: nowMs });
    this.#unacknowledgedBytes += bytes;
    return { seq: this.#nextSeq(), type: 'APPEND', entries };
  }

  #entry(index: number): RaftEntry {
    const entry = this.#log.entry(index);
    assert(entry !== undefined, `entry ${index} to push is missing`);
    return entry;
  }

  /** Processes a response, or null for a failed request. Responses from an earlier phase are ignored. */
  answered(seq: number, response: PushResponse | null, nowMs: number): void {
    if (this.#phase === 'APPEND') {
      if (seq < this.#appendPhaseStartSeq || response === null) return;
      const { code, index, endIndex } = response;
      if (code === RaftCode.SUCCESS && index >= 0) return this.#acknowledged(response);
      // A COMMIT response has no index. If it shows a shorter log, the follower lost data in a power or disk failure.
      if (code !== RaftCode.INCONSISTENT_STATE && (code !== RaftCode.SUCCESS || endIndex >= this.matchIndex)) return;
      this.matchIndex = Math.min(this.matchIndex, endIndex);
      return this.#restart(nowMs, 0);
    }
    if (seq !== this.#waitingSeq) return;
    this.#waitingSeq = null;
    const ok = response?.code === RaftCode.SUCCESS;
    if (response === null || (!ok && response.code !== RaftCode.INCONSISTENT_STATE)) {
      this.#restart(nowMs, restartPauseMs);
    } else if (this.#phase === 'TRUNCATE') {
      if (ok) this.#appendAfter(this.#index, nowMs);
      else this.#restart(nowMs, restartPauseMs);
    } else if (ok) {
      if (response.endIndex === this.#index) this.#appendAfter(this.#index, nowMs);
      else this.#phase = 'TRUNCATE';
    } else this.#compareLower(response);
  }

  #acknowledged(response: PushResponse): void {
    // DLedger 0.3.1.2 always sends `count`; older versions omit it for a single entry.
    const last = response.index + Math.max(1, response.count) - 1;
    assert(last <= this.#log.endIndex, 'a follower acknowledged an entry that the leader does not have');
    this.matchIndex = Math.max(this.matchIndex, last);
    for (const [index, sent] of this.#unacknowledged) {
      if (index + sent.count - 1 > this.matchIndex) break;
      this.#unacknowledged.delete(index);
      this.#unacknowledgedBytes -= sent.bytes;
    }
  }

  #compareLower(follower: PushResponse): void {
    const begin = this.#log.beginIndex;
    const apart = follower.endIndex < begin || this.#index < follower.beginIndex;
    if (apart) this.#truncateAt(begin);
    else if (this.#index > follower.endIndex) this.#index = follower.endIndex;
    else if (this.#index === begin) this.#truncateAt(begin);
    else this.#index--;
  }

  #truncateAt(index: number): void {
    this.#phase = 'TRUNCATE';
    this.#index = index;
  }

  #appendAfter(index: number, nowMs: number): void {
    this.#phase = 'APPEND';
    this.#index = index + 1;
    this.#appendPhaseStartSeq = this.#nextSeq();
    this.#lastPushMs = nowMs;
    this.matchIndex = Math.max(this.matchIndex, index);
  }

  #restart(nowMs: number, pauseMs: number): void {
    this.#phase = 'COMPARE';
    this.#index = -1;
    this.#waitingSeq = null;
    this.#pauseUntilMs = nowMs + pauseMs;
    this.#unacknowledged.clear();
    this.#unacknowledgedBytes = 0;
  }
}
