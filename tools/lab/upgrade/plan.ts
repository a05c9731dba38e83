import type { Role } from '../settings/role.ts';
import type { PlanAction } from './action.ts';
import type { Condition } from './conditions/condition.ts';
import type { PlanHeader, PlanStart } from './format/plan-header.ts';
import type { InstructionTemplate } from './instructions/instruction-schema.ts';
import type { StageSelector, ServerSelection } from './format/selectors.ts';

/**
 * One step of a plan: an action on the members that `on` selects. The action's verb supplies defaults for the
 * instruction, the conditions and the undo.
 */
export interface PlanStep extends ServerSelection {
  readonly do: PlanAction;

  /** Returns the file and line of the step, for messages. */
  readonly place: () => string;
  /**
   * True if the step comes from a plan that ships with Switchlab. The commands of those plans are tested separately.
   */
  readonly isShipped?: boolean;
  /**
   * True if the step edits the files of running servers only in case they restart unexpectedly. The plan does not rely
   * on it: later steps repeat its changes while each server is stopped, so that their rollback restores the file before
   * the server starts.
   */
  readonly isPrecaution?: true;
  readonly hand?: InstructionTemplate;
  readonly note?: InstructionTemplate;
  readonly noReturn?: string;
  readonly harm?: PlanHarm;
  /** The known issue that the step avoids. */
  readonly avoids?: string;
  /** The known issue that the step prevents, at the cost of downtime for a cluster with one group. */
  readonly prevents?: string;
  readonly onlyTo?: string;
  readonly onlyOn?: '4.x' | '5.x';
  readonly onlyWith?: readonly string[];
  readonly onlyWithOtherGroups?: boolean;
  /** The step applies only to a NameServer that is to get a controller, and has none yet. */
  readonly onlyToEmbed?: true;
  readonly before?: readonly Condition[];
  readonly after?: readonly Condition[];
  /** How to undo the step. Null if there is nothing to undo. */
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
  /** The running groups to which the steps apply. Default: all. */
  readonly groups?: readonly string[];
  readonly stages: readonly PlanStage[];
}

/** The release of `--from`, or that of `--to`. */
export type UpgradeSide = 'from' | 'to';

interface StartingServer {
  readonly role: Role;
  readonly joins: boolean;
  readonly runs?: UpgradeSide | undefined;
}

/** The release with which a server begins: the one that its files show, or else the one that the plan expects. */
export function initialSide({ start }: Pick<UpgradePlan, 'start'>, { role, joins, runs }: StartingServer): UpgradeSide {
  if (joins) return 'to';
  return runs ?? (start[role] === 'from' ? 'from' : 'to');
}
