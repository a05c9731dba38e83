import type { Connection, RemotingCommand } from '../../remoting/types.ts';

/** A stored request whose response waits until the log is written, flushed or replicated past it. */
export interface PendingWrite {
  /** The commit log offset at which the send's last record ends. */
  readonly endOffset: number;
  /** When the send began to wait, in ms since the epoch. */
  readonly sinceMs: number;
  /** The code on success: SUCCESS, or SLAVE_NOT_AVAILABLE in release 4.9. */
  readonly code: number;
}

export interface PendingSend extends PendingWrite {
  readonly request: RemotingCommand;
  readonly connection: Pick<Connection, 'reply'>;
  readonly queueId: number;
  readonly queueOffset: number;
  readonly physicalOffset: number;
  /** For a batch, the physical offset of each message. */
  readonly physicalOffsets: readonly number[] | null;
  readonly transactionId: string | null;
  /** The handle with which a timer message can be recalled. Null for other messages. */
  readonly recallHandle: string | null;
  /** UNIQ_KEY of an inner batch. */
  readonly batchUniqId?: string | null;
  /** Whether this is a send-back, whose response has only a code. */
  readonly sentBack: boolean;
}

const initialCapacity = 1024;

/**
 * A FIFO ring buffer of waiting sends. The sends are in log order, so those that can be acknowledged are always at the
 * head.
 */
export class PendingSendQueue<Pending extends PendingWrite = PendingSend> {
  readonly capacity: number;
  #ring: (Pending | undefined)[];
  #head = 0;
  #size = 0;

  constructor(capacity: number) {
    this.capacity = capacity;
    this.#ring = Array.from({ length: Math.min(initialCapacity, capacity) });
  }

  get size(): number {
    return this.#size;
  }

  get full(): boolean {
    return this.#size === this.capacity;
  }

  get oldest(): Pending | undefined {
    return this.#size === 0 ? undefined : this.#ring[this.#head];
  }

  /** Adds a send to the end of the queue. Must not be called while the queue is `full`. */
  push(answer: Pending): void {
    if (this.#size === this.#ring.length) this.#grow();
    this.#ring[(this.#head + this.#size) % this.#ring.length] = answer;
    this.#size++;
  }

  /** Removes the oldest send. Must not be called while empty. */
  shift(): Pending {
    const answer = this.#ring[this.#head]!;
    this.#ring[this.#head] = undefined;
    this.#head = (this.#head + 1) % this.#ring.length;
    this.#size--;
    return answer;
  }

  #grow(): void {
    const length = Math.min(this.capacity, 2 * this.#ring.length);
    this.#ring = Array.from({ length }, (_, i) =>
      i < this.#size ? this.#ring[(this.#head + i) % this.#ring.length] : undefined,
    );
    this.#head = 0;
  }
}
