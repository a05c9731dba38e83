import type { Condition } from '../conditions/condition.ts';
import type { SiteMember } from '../site.ts';

/** What goes wrong at a step, and how a rehearsal shows it. */
export interface StepOrderMistake {
  readonly harm: string;
  readonly remedy: string;
  /**
   * The situation that a rehearsal creates before the numbered step to demonstrate the harm, because the plan does not
   * guard against it.
   */
  readonly provocation?: {
    readonly kind: 'late message' | 'slow consumer';
    readonly group: string;
    readonly step: number;
  };
  /**
   * A condition that proves the harm if it does not hold before the numbered step. The number may be one past the last
   * step, which means the end of the plan.
   */
  readonly proof?: { readonly condition: Condition; readonly members: readonly SiteMember[]; readonly step: number };
}

export interface PlanWarning extends StepOrderMistake {
  readonly rule: string;
  /** The file and line of the step. */
  readonly place: () => string;
}
