import type { ScriptStep } from '../script-step.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../step-context.ts';
import type { OrderMistake, PlanWarning } from './warning.ts';

/** A rule sees only the planned state, so it holds for any order and wording of the steps. */
export interface OrderRule {
  readonly id: string;
  /** The mistake, for the manual. */
  readonly about: string;
  check(member: SiteMember, step: StepContext): OrderMistake | null;
}

/** Returns the first mistake only, because the others tend to follow from it. */
export function firstWarning(rules: readonly OrderRule[], step: StepContext, place: () => string): PlanWarning[] {
  for (const rule of rules)
    for (const member of step.members) {
      const mistake = rule.check(member, step);
      if (mistake !== null) return [{ ...mistake, rule: rule.id, place }];
    }
  return [];
}

/** The warnings of a script, once for each line and rule however many groups repeat the line. */
export function warningsOf(script: readonly Pick<ScriptStep, 'warnings'>[]): PlanWarning[] {
  const byLine = Map.groupBy(
    script.flatMap(({ warnings = [] }) => warnings),
    ({ place }) => place,
  );
  return [...byLine.values()].flatMap((own) => own.filter((one) => own.find(({ rule }) => rule === one.rule) === one));
}

export const warningText = ({ place, harm, remedy }: PlanWarning) => `${place()} ${harm} ${remedy}`;
