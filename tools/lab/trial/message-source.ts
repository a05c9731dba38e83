import type { Violation } from '../judge/history/ledger.ts';
import type { Tolerance } from '../judge/history/reading.ts';

/** State of a trial that sends messages of its own. The final audit checks those that no step has checked. */
export interface MessageSource {
  readonly hasUnchecked: boolean;
  /**
   * Returns the losses.
   * @param isHealthy whether the group has a master, so that waiting makes sense
   * @param tolerance replaces the losses that the source accepts by default
   */
  checkRemaining(isHealthy: boolean, tolerance?: Tolerance): Promise<readonly Violation[]>;
}
