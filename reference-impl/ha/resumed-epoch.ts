import type { LogHistory } from './epoch-list.ts';

/**
 * Tracks an epoch that a master resumes after a restart that no controller noticed. The master's log can then be
 * shorter than a replica's even if no power loss was recorded, for example after a restore from a backup, or if
 * Apache's broker wrote the store. The first handshake with each replica therefore describes the master's log as it was
 * at the restart, so that the replica truncates everything beyond it.
 */
export class ResumedEpoch {
  readonly #historyAtRestart: LogHistory;
  readonly #truncatedReplicas = new Set<number>();

  constructor(found: LogHistory) {
    this.#historyAtRestart = found;
  }

  /**
   * Returns the log history to send in a replica's handshake, or null if the current history should be sent.
   * @param minOffset the current start of the master's log
   */
  historyFor(brokerId: number, minOffset: number): LogHistory | null {
    // Use the current history if the replica has already truncated, or if the master has since deleted the offset at
    // which it restarted. A replica that truncated to a deleted offset could never catch up.
    return this.#truncatedReplicas.has(brokerId) || this.#historyAtRestart.maxOffset < minOffset
      ? null
      : this.#historyAtRestart;
  }

  /** Records that a replica has reported after its handshake, which means that it has truncated its log. */
  markTruncated(brokerId: number): void {
    this.#truncatedReplicas.add(brokerId);
  }
}
