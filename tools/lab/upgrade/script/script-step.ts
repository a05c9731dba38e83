import type { PlanAction } from '../action.ts';
import type { Condition } from '../conditions/condition.ts';
import type { UnknownPlaceholder } from '../instructions/unknown-placeholders.ts';
import type { Instruction } from '../instructions/instruction.ts';
import type { PlanHarm } from '../plan.ts';
import type { ScriptRollback } from './rollback-task.ts';
import type { PlanWarning } from '../rules/warning.ts';
import type { SiteMember } from '../site.ts';
import type { Effects } from '../effects.ts';
import type { StepStates } from '../state/member-state.ts';

/**
 * One step of a plan, expanded for the members of one site. It is run, shown in a dry run, or written into a runbook.
 */
export interface ScriptStep {
  /** Starts at 1, in execution order. */
  readonly number: number;
  readonly stage: string;
  /** The number of the first step of this pass through the stage, which repeats for each server or group. */
  readonly pass?: number;

  readonly action: PlanAction;
  readonly effects: Effects;
  readonly states: StepStates;
  readonly members: readonly SiteMember[];
  /** The groups of the step's members, or all groups. */
  readonly groups: readonly string[];
  readonly before: readonly Condition[];
  readonly after: readonly Condition[];
  /** The operator's instructions: one per member, without duplicates. */
  readonly hand: readonly Instruction[];
  readonly rollback: ScriptRollback | null;
  /** Why rollback is impossible from this step on, or null. */
  readonly noReturn: string | null;
  readonly harm: PlanHarm | null;
  /**
   * The groups that acknowledge writes before the step and not after it, and the reverse. The rollback swaps the two.
   */
  readonly closes?: readonly string[];
  readonly opens?: readonly string[];
  /** What producers get from the members' groups after the step. */
  readonly sends?: ReadonlyMap<string, Sends>;
  /** The groups whose writes pause until a master has been elected, or has given up on a slave. */
  readonly pauses?: readonly string[];
  /** The step handles a group's replicas one at a time. */
  readonly isRolling?: boolean;
  /** The step applies advised settings, or those of `--configure`. */
  readonly isInserted?: boolean;
  /** The rules about order that the step breaks. */
  readonly warnings?: readonly PlanWarning[];
  /** The plan's own commands in the instruction or its rollback, which a rehearsal does not run. */
  readonly unrehearsed?: { readonly place: () => string; readonly programs: readonly string[] };
  /** The names in braces that the instruction or its rollback prints as they are. */
  readonly unknownPlaceholders?: { readonly place: () => string; readonly found: readonly UnknownPlaceholder[] };
}

/**
 * The master of each group at the start of the upgrade. In a plan, "the master" always means this broker, even after a
 * failover.
 */
export type Masters = ReadonlyMap<string, SiteMember> & {
  /** The leading controller. If absent, the last controller is assumed to lead. */
  readonly leader?: SiteMember | undefined;
};

/**
 * What a producer gets from a group. `unconfirmed` is the SLAVE_NOT_AVAILABLE of a 4.x master, which stores the
 * message.
 */
export type Sends = 'acknowledged' | 'unconfirmed' | 'refused';
