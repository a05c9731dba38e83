import { ignoreUnlessLabBug } from '../../base/errors.ts';
import type { Violation } from '../judge/history/ledger.ts';
import type { MessageSource } from '../trial/message-source.ts';

/**
 * Tracks the messages that are sent during the final restarts, because a wait there may fail before those messages have
 * been checked or reported.
 */
export class FinalRestartMessages implements MessageSource {
  readonly losses: Violation[] = [];
  /** For each sender, the check of its messages that has not run yet. The check adds what it finds to `losses`. */
  readonly unchecked = new Map<object, () => Promise<unknown>>();

  get hasUnchecked(): boolean {
    return this.unchecked.size > 0;
  }

  async checkRemaining(): Promise<readonly Violation[]> {
    const known = this.losses.length;
    // Messages that cannot be read stay unchecked, which the report shows.
    await Promise.all(Array.from(this.unchecked.values(), (check) => check().catch(ignoreUnlessLabBug)));
    return this.losses.slice(known);
  }
}
