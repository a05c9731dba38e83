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
  /** The step's position in execution order, starting at 1. */
  readonly number: number;
  readonly stage: string;
  /** The number of the first step in this iteration of the stage. A stage is repeated for each server or group. */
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
   * The groups that acknowledge writes before the step but not after it. `opens` lists the groups for which the reverse
   * is true. The rollback swaps the two.
   */
  readonly closes?: readonly string[];
  readonly opens?: readonly string[];
  /** For each group of the step's members, how it responds to sends after the step. */
  readonly sends?: ReadonlyMap<string, GroupSendResponse>;
  /** The groups whose writes pause until a master has been elected, or has given up on a slave. */
  readonly pauses?: readonly string[];
  /** The step handles a group's replicas one at a time. */
  readonly isRolling?: boolean;
  /** True if the step was inserted to apply advised settings, or those of `--configure`. */
  readonly isInserted?: boolean;
  /** A warning for each rule about step order that this step breaks. */
  readonly warnings?: readonly PlanWarning[];
  /** The programs that the plan's author added to the instruction or its rollback. A rehearsal does not run them. */
  readonly unrehearsed?: { readonly place: () => string; readonly programs: readonly string[] };
  /** The placeholders in the instruction or its rollback that have no value, and are printed unreplaced. */
  readonly unknownPlaceholders?: { readonly place: () => string; readonly found: readonly UnknownPlaceholder[] };
}

/**
 * The master of each group at the start of the upgrade. In a plan, "the master" always means this broker, even after a
 * failover.
 */
export type InitialMasters = ReadonlyMap<string, SiteMember> & {
  /** The leading controller. If absent, the last controller is assumed to lead. */
  readonly leader?: SiteMember | undefined;
};

/**
 * How a broker group responds to a producer's send. `unconfirmed` means SLAVE_NOT_AVAILABLE from a 4.x master, which
 * stores the message nevertheless.
 */
export type GroupSendResponse = 'acknowledged' | 'unconfirmed' | 'refused';
