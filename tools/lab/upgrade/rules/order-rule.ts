import type { ScriptStep } from '../script/script-step.ts';
import { type SiteMember, groupsOf } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import type { OrderMistake, PlanWarning } from './warning.ts';

export interface Rule {
  readonly id: string;
  /** The mistake, for the manual. */
  readonly about: string;
  /**
   * The rules that are broken later only because this one was. Default: every rule about the same groups, because the
   * planned state of those groups means nothing after the mistake.
   */
  readonly consequences?: readonly string[];
}

/** A rule sees only the planned state before a step, so it holds for any order and wording of the steps. */
export interface OrderRule extends Rule {
  check(member: SiteMember, step: StepContext): OrderMistake | null;
}

/** A broken rule, before consequences are left out. */
export interface Breach {
  readonly rule: Rule;
  readonly mistake: OrderMistake;
  /** The step that the warning names. */
  readonly number: number;
  /** Empty if it concerns the whole cluster. */
  readonly groups: readonly string[];
}

/** Returns the first mistake only, because the others tend to follow from it. */
export function firstBreach(rules: readonly OrderRule[], step: StepContext): Breach[] {
  for (const rule of rules)
    for (const member of step.members) {
      const mistake = rule.check(member, step);
      if (mistake !== null) return [{ rule, mistake, number: step.number, groups: groupsOf(step.members) }];
    }
  return [];
}

/** Leaves out the breaches that follow from another. @param breaches in the order in which they were found */
export function withoutConsequences(breaches: readonly Breach[]): Breach[] {
  const causes: Breach[] = [];
  for (const breach of breaches) if (!causes.some((cause) => explains(cause, breach))) causes.push(breach);
  // A rule about the end is checked last, but names an early step.
  const isListed = (cause: Breach, effect: Breach) =>
    cause.number < effect.number && cause.rule.consequences?.includes(effect.rule.id);
  return causes.filter((effect) => !causes.some((cause) => isListed(cause, effect) && overlap(cause, effect)));
}

function explains(cause: Breach, effect: Breach): boolean {
  if (!overlap(cause, effect)) return false;
  if (cause.rule.id === effect.rule.id) return true;
  const concernsMore = cause.groups.length > 0 && effect.groups.length === 0;
  return cause.rule.consequences?.includes(effect.rule.id) ?? !concernsMore;
}

const overlap = (a: Breach, b: Breach) =>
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
