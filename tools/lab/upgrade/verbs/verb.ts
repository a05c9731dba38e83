import type { Role } from '../../settings/role.ts';
import type { VerbArguments, PlanAction, PlanVerb } from '../action.ts';
import type { Condition } from '../conditions/condition.ts';
import type { TemplatePart } from '../instructions/instruction-schema.ts';
import type { OrderRule } from '../rules/order-rule.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../step-context.ts';

export type Template = readonly TemplatePart[];

/** Everything that a plan does not have to say about a step. `run-action.ts` carries the step out. */
export interface Verb<V extends PlanVerb = PlanVerb> {
  /** For the manual and the JSON schema. */
  readonly about: string;
  readonly example: string;
  instruction(of: VerbArguments[V], role: Role): Template;
  /** Preconditions, given the state before the step. */
  before?(step: StepContext<V>): Condition[];
  /** The rules about order, which see that state too. */
  readonly rules?: readonly OrderRule[];
  /** Changes the state for one member. Edits of its file have been applied already. */
  effect?(member: SiteMember, step: StepContext<V>): void;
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
  step.groups.every((group) => step.state.site.replicas(group).every((one) => one.joins || step.state.runs(one)));

export const query = (...args: string[]) => ({ read: ['mqadmin', ...args] });
