import type { Violation } from '../judge/history/ledger.ts';
import type { LossTolerance } from '../judge/history/reading.ts';

/**
 * A part of a trial's state that sends its own messages. The final audit checks any of those messages that no step has
 * checked.
 */
export interface MessageSource {
  readonly hasUnchecked: boolean;
  /**
   * Checks the messages that no step has checked, and returns a violation for each loss.
   * @param isHealthy whether the group has a master, so that waiting makes sense
   * @param tolerance the losses to accept, instead of those that this source accepts by default
   */
  checkRemaining(isHealthy: boolean, tolerance?: LossTolerance): Promise<readonly Violation[]>;
}
