import type { RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import type { Connection } from '../../remoting/types.ts';
import { RewritingConnection } from '../static-topics/rewriting-connection.ts';

/** The maximum size of the table of pending requests. A limit is needed because some requests never get a response. */
const waitingMax = 65_536;

/**
 * Receives a request's response and latency.
 * @param wasHeld whether the request was suspended to wait for messages
 */
export type ResponseListener = (
  request: RemotingCommand,
  response: ResponseInit,
  elapsedMs: number,
  wasHeld: boolean,
) => void;

export class MeasuredConnection extends RewritingConnection {
  readonly isForwarded: boolean;
  readonly #answered: ResponseListener;
  /**
   * The arrival time of each pending request, keyed by its `opaque` id. The time is negated once the request is
   * suspended.
   */
  readonly #waiting = new Map<number, number>();

  constructor(inner: Connection, answered: ResponseListener) {
    super(inner, (response) => response);
    this.isForwarded = inner.isForwarded === true;
    this.#answered = answered;
  }

  recordArrival({ opaque }: RemotingCommand): void {
    if (this.#waiting.size >= waitingMax) this.#waiting.clear();
    this.#waiting.set(opaque, Date.now());
  }

  recordSuspension({ opaque }: RemotingCommand): void {
    const sinceMs = this.#waiting.get(opaque);
    if (sinceMs !== undefined) this.#waiting.set(opaque, -sinceMs);
  }

  /** Reports a request's latency, at most once. */
  recordResponse(request: RemotingCommand, response: ResponseInit): void {
    const sinceMs = this.#waiting.get(request.opaque);
    if (sinceMs === undefined) return;
    this.#waiting.delete(request.opaque);
    this.#answered(request, response, Math.max(0, Date.now() - Math.abs(sinceMs)), sinceMs < 0);
  }

  override reply(request: RemotingCommand, response: ResponseInit): void {
    this.recordResponse(request, response);
    super.reply(request, response);
  }
}
