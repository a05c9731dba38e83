/** Receives the bytes of one direction of a connection, in order. */
export interface ByteSink {
  /**
   * Writes bytes to the sink, and returns whether it can accept more. If it cannot, it calls `onRoom` when it can.
   * @param readMs when the bytes were received
   */
  write(bytes: Buffer, readMs: number): boolean;
  end(): void;
  /** Called when the sink can accept bytes again. The writer sets this callback. */
  onRoom: () => void;
}

/** The next piece to forward: `length` bytes of the first buffered chunk, no earlier than `atMs`. */
export interface ForwardedPiece {
  readonly length: number;
  readonly atMs: number;
  /** The receive time that is passed to the next stage. */
  readonly readMs: number;
}

/** The effect of a toxic on one direction of one connection. An empty rule forwards everything immediately. */
export interface ToxicRule {
  /** The number of chunks to buffer before applying backpressure. Default: 1. */
  readonly room?: number;
  /**
   * Chooses the length and time of the next piece to forward. It is called once per piece, when the piece reaches the
   * head of the queue. By default, the whole chunk is forwarded immediately.
   */
  readonly next?: (length: number, readMs: number, nowMs: number) => ForwardedPiece;
  /** All bytes are discarded. */
  readonly swallows?: boolean;
  /** The delay between the last byte and the end of the stream. */
  readonly endDelayMs?: number;
  /** The connection is closed after this long without data. */
  readonly idleMs?: number;
  /** The connection is closed when the toxic is removed. */
  readonly endsWhenRemoved?: boolean;
}

interface Chunk {
  bytes: Buffer;
  readonly readMs: number;
}

/** The longest delay of a Node timer. A longer one would fire immediately. */
const timerMaxMs = 2 ** 31 - 1;

/** One toxic on one direction of one connection. */
export class ToxicStage implements ByteSink {
  onRoom: () => void = () => undefined;
  readonly #rule: ToxicRule;
  readonly #waiting: Chunk[] = [];
  #next: ByteSink;
  #nextHasRoom = true;
  #piece: ForwardedPiece | null = null;
  /** When the input ended, or null while it is open. */
  #endedMs: number | null = null;
  #hasPassedEnd = false;
  #senderWaits = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(rule: ToxicRule, next: ByteSink) {
    this.#rule = rule;
    this.#next = next;
    this.#restartIdleTimer();
  }

  write(bytes: Buffer, readMs: number): boolean {
    if (this.#hasPassedEnd) return false;
    if (this.#rule.swallows) {
      this.#restartIdleTimer();
      return true;
    }
    this.#waiting.push({ bytes, readMs });
    this.#senderWaits = false;
    this.#move();
    this.#senderWaits = !this.#hasRoom;
    return !this.#senderWaits;
  }

  end(): void {
    this.#endedMs ??= performance.now();
    this.#move();
  }

  continueTo(next: ByteSink): void {
    this.#next = next;
    this.#nextHasRoom = true;
    this.#move();
  }

  /** Flushes the buffered chunks in order, without delay. The stage must not be written to afterwards. */
  empty(): void {
    this.cancel();
    for (const { bytes, readMs } of this.#waiting.splice(0)) this.#next.write(bytes, readMs);
    if (this.#endedMs !== null) this.#passEnd();
  }

  /** Flushes the stage of a removed toxic, and ends the stream if the rule requires that. */
  remove(): void {
    this.empty();
    if (this.#rule.endsWhenRemoved) this.#passEnd();
  }

  cancel(): void {
    clearTimeout(this.#timer);
  }

  get #hasRoom(): boolean {
    return this.#waiting.length < (this.#rule.room ?? 1);
  }

  #move(): void {
    while (this.#waiting.length > 0 && this.#nextHasRoom) {
      const chunk = this.#waiting[0]!;
      const waitMs = this.#pieceOf(chunk).atMs - performance.now();
      if (waitMs > 0) {
        this.#moveIn(waitMs);
        return;
      }
      const { length, readMs } = this.#piece!;
      this.#piece = null;
      const bytes = chunk.bytes.subarray(0, length);
      if (length < chunk.bytes.length) chunk.bytes = chunk.bytes.subarray(length);
      else this.#waiting.shift();
      this.#nextHasRoom = this.#next.write(bytes, readMs);
    }
    if (this.#waiting.length === 0 && this.#endedMs !== null) this.#endInTime(this.#endedMs);
    if (!this.#senderWaits || !this.#hasRoom) return;
    this.#senderWaits = false;
    this.onRoom();
  }

  #pieceOf({ bytes, readMs }: Chunk): ForwardedPiece {
    const nowMs = performance.now();
    this.#piece ??= this.#rule.next?.(bytes.length, readMs, nowMs) ?? { length: bytes.length, atMs: nowMs, readMs };
    return this.#piece;
  }

  #endInTime(endedMs: number): void {
    const waitMs = endedMs + (this.#rule.endDelayMs ?? 0) - performance.now();
    if (waitMs > 0) this.#moveIn(waitMs);
    else this.#passEnd();
  }

  #passEnd(): void {
    this.cancel();
    if (this.#hasPassedEnd) return;
    this.#hasPassedEnd = true;
    this.#next.end();
  }

  #moveIn(waitMs: number): void {
    this.cancel();
    // A timer may fire slightly early, so `#move` checks the clock again.
    if (waitMs !== Number.POSITIVE_INFINITY)
      this.#timer = setTimeout(() => this.#move(), Math.min(Math.ceil(waitMs), timerMaxMs));
  }

  #restartIdleTimer(): void {
    const { idleMs } = this.#rule;
    if (idleMs === undefined) return;
    this.cancel();
    this.#timer = setTimeout(() => this.#passEnd(), Math.min(idleMs, timerMaxMs));
  }
}
