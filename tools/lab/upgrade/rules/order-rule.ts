import type { ScriptStep } from '../script/script-step.ts';
import { type SiteMember, groupsOf } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import type { StepOrderMistake, PlanWarning } from './warning.ts';

export interface PlanRule {
  readonly id: string;
  /** A description of the mistake that the rule detects, for the manual. */
  readonly about: string;
  /**
   * The ids of the rules whose later violations are merely consequences of violating this rule. Default: every rule
   * about the same groups, because the planned state of those groups is meaningless after the mistake.
   */
  readonly consequences?: readonly string[];
}

/**
 * A rule that is checked before a step. It sees only the planned state, so it works for any order and wording of the
 * steps.
 */
export interface OrderRule extends PlanRule {
  check(member: SiteMember, step: StepContext): StepOrderMistake | null;
}

/** A violation of a plan rule, before those that merely follow from another are filtered out. */
export interface PlanRuleViolation {
  readonly rule: PlanRule;
  readonly mistake: StepOrderMistake;
  /** The number of the step that the warning names. */
  readonly number: number;
  /** The broker groups concerned. Empty if the violation concerns the whole cluster. */
  readonly groups: readonly string[];
}

/** Checks the rules on a step, and returns at most the first violation, because the others tend to follow from it. */
export function firstRuleViolation(rules: readonly OrderRule[], step: StepContext): PlanRuleViolation[] {
  for (const rule of rules)
    for (const member of step.members) {
      const mistake = rule.check(member, step);
      if (mistake !== null) return [{ rule, mistake, number: step.number, groups: groupsOf(step.members) }];
    }
  return [];
}

/**
 * Removes the violations that follow from another violation.
 * @param breaches the violations, in the order in which they were found
 */
export function withoutConsequences(breaches: readonly PlanRuleViolation[]): PlanRuleViolation[] {
  const causes: PlanRuleViolation[] = [];
  for (const breach of breaches) if (!causes.some((cause) => explains(cause, breach))) causes.push(breach);
  // Filter again, because an end-of-plan rule is checked last, but can name an early step whose mistake explains later
  // violations.
  const isListed = (cause: PlanRuleViolation, effect: PlanRuleViolation) =>
    cause.number < effect.number && cause.rule.consequences?.includes(effect.rule.id);
  return causes.filter((effect) => !causes.some((cause) => isListed(cause, effect) && overlap(cause, effect)));
}

function explains(cause: PlanRuleViolation, effect: PlanRuleViolation): boolean {
  if (!overlap(cause, effect)) return false;
  if (cause.rule.id === effect.rule.id) return true;
  const concernsMore = cause.groups.length > 0 && effect.groups.length === 0;
  return cause.rule.consequences?.includes(effect.rule.id) ?? !concernsMore;
}

const overlap = (a: PlanRuleViolation, b: PlanRuleViolation) =>
  a.groups.length === 0 || b.groups.length === 0 || a.groups.some((group) => b.groups.includes(group));

/** The warnings of a script, once for each line and rule however many groups repeat the line. */
export function warningsOf(script: readonly Pick<ScriptStep, 'warnings'>[]): PlanWarning[] {
  const byLine = Map.groupBy(
    script.flatMap(({ warnings = [] }) => warnings),
    ({ place }) => place,
  );
  return [...byLine.values()].flatMap((ofLine) =>
    Array.from(Map.groupBy(ofLine, ({ rule }) => rule).values(), (same) => same[0]!),
  );
}

export const warningText = ({ place, harm, remedy }: PlanWarning): string => `${place()} ${harm} ${remedy}`;
