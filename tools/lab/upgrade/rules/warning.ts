import type { Condition } from '../conditions/condition.ts';
import type { SiteMember } from '../site.ts';

/** What goes wrong at a step, and how a rehearsal shows it. */
export interface OrderMistake {
  readonly harm: string;
  readonly remedy: string;
  /** The circumstance that a rehearsal brings about before a step, because the plan does not exclude it. */
  readonly provocation?: {
    readonly kind: 'late message' | 'slow consumer';
    readonly group: string;
    readonly step: number;
  };
  /** The harm is certain if this condition does not hold before that step, which may be the one after the last. */
  readonly proof?: { readonly condition: Condition; readonly members: readonly SiteMember[]; readonly step: number };
}

export interface PlanWarning extends OrderMistake {
  readonly rule: string;
  /** The file and line of the step. */
  readonly place: () => string;
}
