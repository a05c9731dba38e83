import { ignoreUnlessLabBug } from '../../base/errors.ts';
import type { Violation } from '../judge/history/ledger.ts';
import type { MessageSource } from '../trial/message-source.ts';

/**
 * Keeps track of the messages of endings, because a wait of an ending may fail before it has checked or reported them.
 */
export class EndingMessages implements MessageSource {
  readonly losses: Violation[] = [];
  /** The outstanding check of each sender. It adds what it finds to `losses`. */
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
