import type { Fates } from './verdict/fates.ts';
import type { Observed } from './verdict/evidence.ts';
import { quietMs } from './verdict/reports.ts';

/** Decides, from successive observations, when waiting would no longer change what became of a program's messages. */
export class Settling {
  #open = '';
  #changedMs = 0;

  /** @param master the name of the master that was read */
  isSettled({ lists, messages, doubts }: Fates, { period }: Observed, master: string): boolean {
    const { stalled, overdue, uncommitted, undecided, unconfirmed, skipped, displaced } = lists;
    // A master serves its log in order, so if it has the last message, an earlier one that is missing will never appear.
    const last = messages.findLast(({ isAcknowledged, broker }) => isAcknowledged && broker === master);
    const isAwaited = doubts.some(({ kind }) =>
      ['backlog', 'unassigned', 'unread', 'unfinished', 'late', 'forgotten-commits'].includes(kind),
    );
    const open = [uncommitted, undecided, unconfirmed, skipped, displaced].map(({ length }) => length);
    if (open.join() !== this.#open) [this.#open, this.#changedMs] = [open.join(), period.readMs];
    if (isAwaited || last?.storage === 'missing' || stalled.length + overdue.length > 0) return false;
    return open.every((count) => count === 0) || period.readMs - this.#changedMs >= quietMs;
  }
}
