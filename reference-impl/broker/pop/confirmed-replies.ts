import type { Clock } from '../../base/clock.ts';
import type { ResponseInit } from '../../remoting/types.ts';

/** The longest wait for replication, the same as for a send. */
const waitMaxMs = 3000;
/** After this wait, the replicas are considered unresponsive. */
const lateMs = 500;

interface Waiting {
  readonly endOffset: number;
  readonly untilMs: number;
  readonly reply: (isConfirmed: boolean) => void;
}

/**
 * Holds POP and acknowledgement responses until their records are stored and replicated, so that a new master knows
 * what was delivered and consumed. Responses are released in log order.
 */
export class ConfirmedReplies {
  readonly #safeOffset: () => number;
  readonly #clock: Clock;
  #waiting: Waiting[] = [];
  #isClosed = false;

  /** @param safeOffset returns the log offset up to which the flush and replication settings are satisfied */
  constructor(safeOffset: () => number, clock: Clock) {
    this.#safeOffset = safeOffset;
    this.#clock = clock;
  }

  /** Whether replication is stalled. Messages popped now would stay invisible without reaching a consumer. */
  get isLate(): boolean {
    const [oldest] = this.#waiting;
    return oldest !== undefined && this.#clock.nowMs() > oldest.untilMs - waitMaxMs + lateMs;
  }

  /**
   * @param endOffset the end of the last record that the response depends on
   * @param otherwise the response on timeout, or if this broker stops being the master
   */
  wait(endOffset: number, answer: ResponseInit, otherwise: ResponseInit, reply: (answer: ResponseInit) => void): void {
    if (this.#isClosed) return reply(otherwise);
    const untilMs = this.#clock.nowMs() + waitMaxMs;
    this.#waiting.push({ endOffset, untilMs, reply: (isConfirmed) => reply(isConfirmed ? answer : otherwise) });
  }

  /** Sends the responses that are confirmed or have timed out. */
  release(): void {
    if (this.#waiting.length === 0) return;
    const safeOffset = this.#safeOffset();
    const nowMs = this.#clock.nowMs();
    const late = this.#waiting.findIndex(({ endOffset, untilMs }) => endOffset > safeOffset && untilMs > nowMs);
    const due = this.#waiting.splice(0, late === -1 ? this.#waiting.length : late);
    for (const { endOffset, reply } of due) reply(endOffset <= safeOffset);
  }

  /** Sends the fallback response to all waiting requests, since their records may be lost. */
  abandon(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const { reply } of waiting) reply(false);
  }

  /** Abandons all current and future requests, at shutdown. */
  close(): void {
    this.#isClosed = true;
    this.abandon();
  }
}
