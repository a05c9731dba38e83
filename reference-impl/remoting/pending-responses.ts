import { SwitchlabError } from '../base/errors.ts';
import type { ResponseListener, RemotingCommand } from './types.ts';

interface PendingRequest {
  readonly deadlineMs: number;
  readonly onAnswer: ResponseListener;
}

/**
 * The requests on one connection that await a response, keyed by `opaque` and limited to `inFlightMax`. A single timer
 * tracks the nearest deadline, and the requests are scanned only when it fires.
 */
export class PendingResponses {
  readonly #waiting = new Map<number, PendingRequest>();
  readonly #inFlightMax: number;
  #timer: NodeJS.Timeout | undefined;
  #timerDeadlineMs = Number.POSITIVE_INFINITY;

  constructor(inFlightMax: number) {
    this.#inFlightMax = inFlightMax;
  }

  get full(): boolean {
    return this.#waiting.size >= this.#inFlightMax;
  }

  add(opaque: number, timeoutMs: number, onAnswer: ResponseListener): void {
    const deadlineMs = performance.now() + timeoutMs;
    this.#waiting.set(opaque, { deadlineMs, onAnswer });
    if (deadlineMs < this.#timerDeadlineMs) this.#arm(deadlineMs, timeoutMs);
  }

  /** Delivers a response to its request. A late or unsolicited response is dropped. */
  settle(answer: RemotingCommand): void {
    const waiting = this.#waiting.get(answer.opaque);
    if (waiting === undefined) return;
    this.#waiting.delete(answer.opaque);
    waiting.onAnswer(null, answer);
  }

  failAll(error: SwitchlabError): void {
    clearTimeout(this.#timer);
    this.#timerDeadlineMs = Number.POSITIVE_INFINITY;
    const all = [...this.#waiting.values()];
    this.#waiting.clear();
    for (const waiting of all) waiting.onAnswer(error, null);
  }

  #arm(deadlineMs: number, delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timerDeadlineMs = deadlineMs;
    // After a process pause, timers run before socket reads. Defer the expiry so that responses already received are
    // read first.
    const expire = () => setImmediate(() => this.#expire());
    // Only the socket should keep the process alive, not this timer.
    this.#timer = setTimeout(expire, Math.max(1, Math.ceil(delayMs))).unref();
  }

  #expire(): void {
    const nowMs = performance.now();
    let nearestMs = Number.POSITIVE_INFINITY;
    const expired: PendingRequest[] = [];
    for (const [opaque, waiting] of this.#waiting) {
      if (waiting.deadlineMs <= nowMs) {
        this.#waiting.delete(opaque);
        expired.push(waiting);
      } else if (waiting.deadlineMs < nearestMs) nearestMs = waiting.deadlineMs;
    }
    this.#timerDeadlineMs = Number.POSITIVE_INFINITY;
    if (nearestMs < Number.POSITIVE_INFINITY) this.#arm(nearestMs, nearestMs - nowMs);
    // After a process pause several requests expire at once. Fail them in deadline order.
    expired.sort((a, b) => a.deadlineMs - b.deadlineMs);
    for (const { onAnswer } of expired) {
      onAnswer(new SwitchlabError('REMOTING_TIMEOUT', 'No answer came before the deadline.'), null);
    }
  }
}
