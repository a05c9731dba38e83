/** Takes the bytes of one direction of a connection, in order. */
export interface Sink {
  /** Returns whether there is room for more; if not, `onRoom` is called later. @param readMs when the bytes came in */
  write(bytes: Buffer, readMs: number): boolean;
  /** Nothing follows. */
  end(): void;
  /** Set by the writer. */
  onRoom: () => void;
}

/** What is forwarded next: so many bytes of the first chunk that waits, and not before that time. */
export interface Piece {
  readonly length: number;
  readonly atMs: number;
  /** What the next stage takes for the time at which they came in. */
  readonly readMs: number;
}

/** What a toxic does to one direction of one connection. Without anything in it, all passes at once. */
export interface Rule {
  /** Chunks that may wait before the sender has to. Default: 1. */
  readonly room?: number;
  /** Asked once for each piece, when it is the first that waits. Default: all of the chunk, now. */
  readonly next?: (length: number, readMs: number, nowMs: number) => Piece;
  /** Bytes vanish. */
  readonly swallows?: boolean;
  /** How long the end waits after the last byte. */
  readonly endDelayMs?: number;
  /** The connection ends when nothing came for so long. */
  readonly idleMs?: number;
  /** The connection ends when the toxic is removed. */
  readonly endsWhenRemoved?: boolean;
}

interface Chunk {
  bytes: Buffer;
  readonly readMs: number;
}

/** The longest that a timer of Node waits; a longer one would fire at once. */
const timerMaxMs = 2 ** 31 - 1;

/** One toxic on one direction of one connection. */
export class Stage implements Sink {
  onRoom: () => void = () => undefined;
  readonly #rule: Rule;
  readonly #waiting: Chunk[] = [];
  #next: Sink;
  #nextHasRoom = true;
  /** Of the first chunk that waits. */
  #piece: Piece | null = null;
  /** When the last byte had come, once it has. */
  #endedMs: number | null = null;
  #hasPassedEnd = false;
  #senderWaits = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(rule: Rule, next: Sink) {
    this.#rule = rule;
    this.#next = next;
    this.#awaitSilence();
  }

  write(bytes: Buffer, readMs: number): boolean {
    if (this.#hasPassedEnd) return false;
    if (this.#rule.swallows) {
      this.#awaitSilence();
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

  /** Writes there from now on, and tries again what found no room. */
  continueTo(next: Sink): void {
    this.#next = next;
    this.#nextHasRoom = true;
    this.#move();
  }

  /** Hands on at once, in order, what waits here. Nothing may be written here afterwards. */
  empty(): void {
    this.cancel();
    for (const { bytes, readMs } of this.#waiting.splice(0)) this.#next.write(bytes, readMs);
    if (this.#endedMs !== null) this.#passEnd();
  }

  /** The same for a toxic that is removed. */
  remove(): void {
    this.empty();
    if (this.#rule.endsWhenRemoved) this.#passEnd();
  }

  /** No timer of it fires any more. */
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

  #pieceOf({ bytes, readMs }: Chunk): Piece {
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
    // A timer may fire a little early: `#move` looks at the clock again.
    if (waitMs !== Number.POSITIVE_INFINITY)
      this.#timer = setTimeout(() => this.#move(), Math.min(Math.ceil(waitMs), timerMaxMs));
  }

  #awaitSilence(): void {
    const { idleMs } = this.#rule;
    if (idleMs === undefined) return;
    this.cancel();
    this.#timer = setTimeout(() => this.#passEnd(), Math.min(idleMs, timerMaxMs));
  }
}
