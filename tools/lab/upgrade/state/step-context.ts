import type { PlanVerb, VerbArguments } from '../action.ts';
import type { PlannedState } from './planned-state.ts';
import type { Masters } from '../script/script-step.ts';
import type { SiteMember } from '../site.ts';
import type { Effects } from '../effects.ts';

/** A step at its point of a plan. */
export interface StepContext<V extends PlanVerb = PlanVerb> {
  readonly of: VerbArguments[V];
  readonly effects: Effects;
  readonly number: number;
  readonly members: readonly SiteMember[];
  /** The groups of the members, or else of the stage. */
  readonly groups: readonly string[];
  readonly state: PlannedState;
  readonly masters: Masters;
  /** The stage handles one server at a time. */
  readonly isRolling: boolean;
  /** The action undoes another, and `state` is the one that it restores. */
  readonly isUndo: boolean;
}
