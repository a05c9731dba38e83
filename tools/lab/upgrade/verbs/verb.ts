import { t } from '../../../base/text/language.ts';
import type { Role } from '../../settings/role.ts';
import type { VerbArguments, PlanAction, PlanVerb } from '../action.ts';
import type { Condition } from '../conditions/condition.ts';
import type { TemplatePart } from '../instructions/instruction-schema.ts';
import type { OrderRule } from '../rules/order-rule.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { VerbEffects, ArgumentEffects } from '../effects.ts';
import type { PlannedState } from '../state/planned-state.ts';
import type { ActionContext } from './action-context.ts';

export type InstructionParts = readonly TemplatePart[];

/**
 * The definition of a plan verb, such as `stop`. It supplies everything that a plan need not say about a step: its
 * effects, instruction, conditions, rules and undo.
 */
export interface VerbDefinition<V extends PlanVerb = PlanVerb> {
  /** A description of the verb, for the manual and the JSON schema. */
  readonly about: string;
  readonly example: string;
  /** The heading of a step in the runbook. The names of the step's servers are appended to it. Default: the verb. */
  title?(): string;
  readonly effects: VerbEffects;
  argumentEffects?(of: VerbArguments[V]): ArgumentEffects;
  readonly isForBrokers?: true;
  /**
   * True if the instruction changes a server's files only through its `settings` and `edit` parts. The files' content
   * is then known, so later changes to them can be prepared in advance.
   */
  readonly hasKnownEdits?: true;
  /** The time that an operator needs on one host, including typing and reading the output. */
  readonly manualSeconds?: readonly [least: number, most: number];
  /**
   * Carries out the step on one server of the lab, and returns a description of what it did. Verbs that wait or convert
   * do not define this, because the plan runner carries them out itself.
   */
  run?(member: SiteMember, context: ActionContext<V>): Promise<string> | string;
  /**
   * Returns the settings that a broker lacks. If this is defined, the step is turned into a `set` of those settings.
   */
  missingSettings?(member: SiteMember, of: VerbArguments[V], state: PlannedState): Settings;
  instruction(of: VerbArguments[V], role: Role): InstructionParts;
  /** Preconditions, given the state before the step. */
  before?(step: StepContext<V>): Condition[];
  /** The rules about step order, which are checked against the state before the step. */
  readonly rules?: readonly OrderRule[];

  /** What to wait for, given the state after the step. */
  after?(step: StepContext<V>): Condition[];
  /**
   * Returns the action that undoes the step, given the state before the step. The result's `hand`, if any, replaces the
   * default instruction of the undoing verb.
   */
  undo?(step: StepContext<V>): (PlanAction & { readonly hand?: InstructionParts }) | null;
  /** Why the step cannot be undone, if it cannot. */
  noReturn?(step: StepContext<V>): string | undefined;
}

export type VerbDefinitions<V extends PlanVerb> = { readonly [Own in V]: VerbDefinition<Own> };

/** Returns the conditions whose value is true, in the order given. */
export function applicableConditions(conditions: Partial<Record<Condition, boolean>>): Condition[] {
  return (Object.keys(conditions) as Condition[]).filter((condition) => conditions[condition]);
}

export const areGroupsWritable = ({ groups, state }: StepContext) => groups.every((group) => state.isOpen(group));

/** Whether the NameServers can list a master for every group of the step. */
export const areGroupsServed = ({ groups, state }: StepContext) =>
  groups.every((group) => state.hasMaster(group)) && state.site.namesrvs.some((member) => state.runs(member));

/**
 * Returns true if every group of the step is fully in service: it accepts writes, a NameServer runs, and all of its
 * existing replicas run.
 */
export const areGroupsFullyUp = (step: StepContext) =>
  areGroupsWritable(step) &&
  areGroupsServed(step) &&
  step.groups.every((group) =>
    step.state.site.replicas(group).every((replica) => replica.joins || step.state.runs(replica)),
  );

/** Why a step cannot be undone if it parts a log of controller mode from its epochs, as `parts` says for each member. */
export function epochsGivenUp(
  { members, state }: StepContext,
  parts: (member: SiteMember) => boolean,
): string | undefined {
  return members.some((member) => state.of(member).needsEpochs && parts(member))
    ? t`The epoch files no longer describe the log. To return to controller mode, finish these steps, and plan a new move.`
    : undefined;
}

export const mqadminQuery = (...args: string[]) => ({ read: ['mqadmin', ...args] });
