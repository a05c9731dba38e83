import { consumerDoubtKinds } from './result.ts';
import type { ProgramMessageFates } from './fates.ts';
import type { ProgramObservations } from './evidence.ts';
import { programIdleMs } from './reports.ts';

/**
 * The lab waits for retries that are due up to this long after the observed period. A consumer's first retry takes 10
 * s.
 */
export const retryWaitWindowMs = 15_000;
const awaitedDoubts: ReadonlySet<string> = new Set([...consumerDoubtKinds, 'unread', 'forgotten-commits']);

/** Decides, from successive observations, when waiting would no longer change what became of a program's messages. */
export class SettlingDetector {
  #open = '';
  #changedMs = 0;

  /**
   * Whether the lab can stop waiting.
   * @param master the name of the master that was read
   */
  isSettled(
    { lists, messages, receipts, doubts }: ProgramMessageFates,
    { period }: ProgramObservations,
    master: string,
  ): boolean {
    const {
      stalled,
      stuck,
      overdue,
      overdueRetries,
      notRedelivered,
      abandoned,
      undecided,
      unconfirmed,
      skipped,
      displaced,
    } = lists;
    // A master serves its log in order, so if it has the last message, an earlier one that is missing will never
    // appear.
    const last = messages.findLast(({ isAcknowledged, broker }) => isAcknowledged && broker === master);
    const isAwaited =
      doubts.some(({ kind }) => awaitedDoubts.has(kind)) ||
      [stalled, stuck, overdue, overdueRetries, notRedelivered].some(({ length }) => length > 0) ||
      receipts.some(
        ({ state, dueMs = Infinity }) => state === 'retrying' && dueMs < period.endMs + retryWaitWindowMs,
      ) ||
      messages.some(
        ({ isAcknowledged, storage, decidedMs = 0 }) =>
          isAcknowledged && storage === 'undecided' && decidedMs <= period.endMs,
      );
    const open = [abandoned, undecided, unconfirmed, skipped, displaced].map(({ length }) => length);
    if (open.join() !== this.#open) {
      this.#open = open.join();
      this.#changedMs = period.readMs;
    }
    if (isAwaited || last?.storage === 'missing') return false;
    return open.every((count) => count === 0) || period.readMs - this.#changedMs >= programIdleMs;
  }
}
