import type { Clock } from '../../base/clock.ts';
import type { ResponseInit } from '../../remoting/types.ts';

/** The longest time that a response waits for replication. A send waits equally long. */
const waitMaxMs = 3000;
/** If a response has waited this long, the replicas are considered unresponsive. */
const stalledAfterMs = 500;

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

  /**
   * Whether replication is stalled. If messages were popped now, they would become invisible without reaching a
   * consumer.
   */
  get isLate(): boolean {
    const [oldest] = this.#waiting;
    return oldest !== undefined && this.#clock.nowMs() > oldest.untilMs - waitMaxMs + stalledAfterMs;
  }

  /**
   * Holds a response until the log is safely stored and replicated up to `endOffset`.
   * @param endOffset the end of the last record that the response depends on
   * @param otherwise the response to send on timeout, or if this broker stops being the master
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
