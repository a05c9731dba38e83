import type { LogHistory } from './epoch-list.ts';

/**
 * An epoch in which a master goes on after a restart, because no controller noticed that. With ASYNC_FLUSH a loss of power can have taken
 * bytes that replicas have, and the master writes others in their place: no epoch tells them apart. So the first handshake with each
 * replica describes the log as the restart found it, and the replica cuts what it has beyond that.
 */
export class ResumedEpoch {
  readonly #found: LogHistory;
  readonly #met = new Set<number>();

  constructor(found: LogHistory) {
    this.#found = found;
  }

  /** What a handshake tells this replica; null: the log as it is now. @param minOffset where that begins */
  toldTo(brokerId: number, minOffset: number): LogHistory | null {
    // Who cut its log to bytes that are deleted here could never follow.
    return this.#met.has(brokerId) || this.#found.maxOffset < minOffset ? null : this.#found;
  }

  /** The replica has reported after a handshake, and so has cut its log. */
  meet(brokerId: number): void {
    this.#met.add(brokerId);
  }
}
