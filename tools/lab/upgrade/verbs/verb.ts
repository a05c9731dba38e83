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

export type Template = readonly TemplatePart[];

/** Everything that a plan does not have to say about a step. */
export interface Verb<V extends PlanVerb = PlanVerb> {
  /** For the manual and the JSON schema. */
  readonly about: string;
  readonly example: string;
  /** The heading of a step in the runbook, which the names of its servers follow. Default: the verb. */
  title?(): string;
  readonly effects: VerbEffects;
  argumentEffects?(of: VerbArguments[V]): ArgumentEffects;
  readonly isForBrokers?: true;
  /**
   * The instruction changes a server's files only through its `settings` and `edit` parts, so later changes can be
   * prepared.
   */
  readonly hasKnownEdits?: true;
  /** The time that an operator needs on one host, including typing and reading the output. */
  readonly manualSeconds?: readonly [least: number, most: number];
  /**
   * Carries the step out on one server of the lab, and describes what it did. The runner does a step that waits or
   * converts.
   */
  run?(member: SiteMember, context: ActionContext<V>): Promise<string> | string;
  /** The settings that a broker lacks. The step becomes a `set` of these. */
  missingSettings?(member: SiteMember, of: VerbArguments[V], state: PlannedState): Settings;
  instruction(of: VerbArguments[V], role: Role): Template;
  /** Preconditions, given the state before the step. */
  before?(step: StepContext<V>): Condition[];
  /** The rules about order, which see that state too. */
  readonly rules?: readonly OrderRule[];

  /** What to wait for, given the state after the step. */
  after?(step: StepContext<V>): Condition[];
  /** Given the state before the step. `hand` replaces the instruction of the undoing verb. */
  undo?(step: StepContext<V>): (PlanAction & { readonly hand?: Template }) | null;
  /** Why the step cannot be undone, if it cannot. */
  noReturn?(step: StepContext<V>): string | undefined;
}

export type Verbs<V extends PlanVerb> = { readonly [Own in V]: Verb<Own> };

/** The conditions that apply, in order. */
export function applying(conditions: Partial<Record<Condition, boolean>>): Condition[] {
  return (Object.keys(conditions) as Condition[]).filter((condition) => conditions[condition]);
}

export const areOpen = ({ groups, state }: StepContext) => groups.every((group) => state.isOpen(group));

/** Whether the NameServers can list a master for every group of the step. */
export const areServed = ({ groups, state }: StepContext) =>
  groups.every((group) => state.hasMaster(group)) && state.site.namesrvs.some((member) => state.runs(member));

/** Whether no step has interrupted the groups. */
export const areWhole = (step: StepContext) =>
  areOpen(step) &&
  areServed(step) &&
  step.groups.every((group) =>
    step.state.site.replicas(group).every((replica) => replica.joins || step.state.runs(replica)),
  );

export const query = (...args: string[]) => ({ read: ['mqadmin', ...args] });
