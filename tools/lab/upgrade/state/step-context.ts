import type { PlanVerb, VerbArguments } from '../action.ts';
import type { PlannedState } from './planned-state.ts';
import type { InitialMasters } from '../script/script-step.ts';
import type { SiteMember } from '../site.ts';
import type { Effects } from '../effects.ts';

/** A plan step, together with the planned state of the cluster at that point. */
export interface StepContext<V extends PlanVerb = PlanVerb> {
  readonly of: VerbArguments[V];
  readonly effects: Effects;
  readonly number: number;
  readonly members: readonly SiteMember[];
  /** The groups of the members, or else of the stage. */
  readonly groups: readonly string[];
  readonly state: PlannedState;
  readonly masters: InitialMasters;
  /** True if the stage handles one server at a time. */
  readonly isRolling: boolean;
  /** True if the action undoes another action. `state` is then the state that it restores. */
  readonly isUndo: boolean;
}
