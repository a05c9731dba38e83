import type { FailureDetails } from '../../../base/failure.ts';
import type { PlanAction } from '../action.ts';
import type { Condition } from '../conditions/condition.ts';
import type { Instruction } from '../instructions/instruction.ts';
import type { Downtime, LoadCounts } from '../load/load.ts';
import type { WriteGap } from '../load/write-gaps.ts';
import type { PlanHarm } from '../plan.ts';
import type { ScriptStep } from '../script/script-step.ts';
import type { SiteMember } from '../site.ts';

export type PlanEvent = { readonly atMs: number; readonly number: number; readonly load: LoadCounts } & (
  | {
      readonly kind: 'step started' | 'rollback started';
      readonly title: string;
      readonly action: PlanAction;
      readonly members: readonly SiteMember[];
      readonly isInserted?: boolean;
      readonly hand: readonly Instruction[];
    }
  /** An action was applied to one member, or a condition was met. */
  | { readonly kind: 'progress'; readonly text: string }
  | { readonly kind: 'step held' | 'rollback held'; readonly ms: number }
  | { readonly kind: 'step failed' | 'rollback failed'; readonly ms: number; readonly reason: string }
  /** The lab has deliberately created the situation that a warning describes. */
  | { readonly kind: 'provoked'; readonly text: string }
  /** The step would cause damage and was not run. */
  | { readonly kind: 'stopped before harm'; readonly reason: string }
  /** The step causes damage, and is run to demonstrate it. */
  | { readonly kind: 'harm shown'; readonly reason: string }
);

/**
 * The result of one step. The outcome `held` means that the step ran and its postconditions hold. `refused` means that
 * it was not run, because of possible damage or an unmet precondition.
 */
export interface PlanStepResult {
  readonly step: ScriptStep;
  readonly outcome: 'held' | 'failed' | 'refused';
  readonly ms: number;
  readonly reason: string | null;
  readonly seen: readonly string[];
  /** For a store conversion: what was verified afterwards. */
  readonly verified?: string;
  readonly failure?: FailureDetails;
  /** The postcondition at which the step failed. */
  readonly unmet?: Condition;
}

export interface PlanResult {
  /** How the run ended. `stopped` means that the option `mayGoOn` or `upTo` ended it between two steps. */
  readonly outcome: 'completed' | 'stopped' | 'refused' | 'failed';
  readonly steps: readonly PlanStepResult[];
  /** The damage that the run demonstrated. */
  readonly harms: readonly PlanHarm[];
  /** The downtime of every group that acknowledged anything, between the first and the last step. */
  readonly downtimes: readonly Downtime[];
  readonly refusedOnPurpose: number;
  /** Each period in which a group acknowledged nothing, with its steps. */
  readonly gaps?: readonly WriteGap[];
}
