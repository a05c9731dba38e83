import type { PlanAction } from './action.ts';
import type { Condition } from './conditions/condition.ts';
import type { PlanHeader, PlanStart } from './format/plan-header.ts';
import type { InstructionTemplate } from './instructions/instruction-schema.ts';
import type { StageSelector, Selection } from './format/selectors.ts';

/**
 * One action on the members that `on` selects. Its verb supplies the instruction, conditions and undo that it lacks.
 */
export interface PlanStep extends Selection {
  readonly do: PlanAction;

  /** The file and line. */
  readonly place: () => string;
  /** The step is from a shipped plan, whose commands have tests of their own. */
  readonly isShipped?: boolean;
  /**
   * The step edits the files of running servers in case they restart unplanned. The plan does not count on it: later
   * steps repeat its changes while each server is stopped, so that their rollback restores the file before the server
   * starts.
   */
  readonly isPrecaution?: true;
  readonly hand?: InstructionTemplate;
  readonly note?: InstructionTemplate;
  readonly noReturn?: string;
  readonly harm?: PlanHarm;
  /** The known issue that the step avoids. */
  readonly avoids?: string;
  readonly onlyTo?: string;
  readonly onlyOn?: '4.x' | '5.x';
  readonly onlyWith?: readonly string[];
  readonly onlyWithOtherGroups?: boolean;
  readonly before?: readonly Condition[];
  readonly after?: readonly Condition[];
  /** Null if there is nothing to undo. */
  readonly rollback?: {
    readonly do?: PlanAction;
    readonly after?: readonly Condition[];
    readonly hand?: InstructionTemplate;
  } | null;
}

/** The damage that a step can do to data, and the condition that prevents it. */
export interface PlanHarm {
  readonly unless: Condition;
  readonly what: string;
  readonly counted: 'acknowledged messages' | 'nothing';
}

/** Steps that run once for each member or group that `for` selects, sequentially. */
export interface PlanStage {
  readonly title: string;
  readonly for: StageSelector;
  /** Limits the stage to these groups. */
  readonly groups?: readonly string[];
  /** Consecutive stages of the same block all run for one group before any runs for the next. */
  readonly block?: symbol;
  readonly steps: readonly PlanStep[];
}

/** An upgrade procedure, with the stages of the plans that it includes. */
export interface UpgradePlan extends Readonly<PlanHeader> {
  readonly name: string;
  readonly title: string;
  readonly start: PlanStart;
  readonly mayKeepRelease: boolean;
  readonly stages: readonly PlanStage[];
}
