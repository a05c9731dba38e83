import type { LogHistory } from './epoch-list.ts';

/**
 * Tracks an epoch that a master resumes after a restart that no controller noticed. Its log can be shorter than a
 * replica's although no power loss was recorded, as after a restore from a backup or in a store of Apache's broker. The
 * first handshake with each replica therefore describes the log as it was at the restart, so the replica truncates the
 * rest.
 */
export class ResumedEpoch {
  readonly #found: LogHistory;
  readonly #met = new Set<number>();

  constructor(found: LogHistory) {
    this.#found = found;
  }

  /**
   * Returns the history to send to a replica, or null to send the current one.
   * @param minOffset the current start of the master's log
   */
  historyFor(brokerId: number, minOffset: number): LogHistory | null {
    // A replica that truncated to an offset already deleted here could never catch up.
    return this.#met.has(brokerId) || this.#found.maxOffset < minOffset ? null : this.#found;
  }

  /** Records that a replica has reported after its handshake, which means that it has truncated its log. */
  markTruncated(brokerId: number): void {
    this.#met.add(brokerId);
  }
}
