import type { Condition } from '../conditions/condition.ts';
import type { ScriptStep } from '../script.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../verbs/verb.ts';

/** What goes wrong at a step, and how a rehearsal shows it. */
export interface OrderMistake {
  readonly harm: string;
  readonly remedy: string;
  /** The circumstance that a rehearsal brings about before a step, because the plan does not exclude it. */
  readonly provocation?: {
    readonly kind: 'late message' | 'slow consumer';
    readonly group: string;
    readonly step: number;
  };
  /** The harm is certain if this condition does not hold before that step, which may be the one after the last. */
  readonly proof?: { readonly condition: Condition; readonly members: readonly SiteMember[]; readonly step: number };
}

/** A rule sees only the planned state, so it holds for any order and wording of the steps. */
export interface OrderRule {
  readonly id: string;
  /** The mistake, for the manual. */
  readonly about: string;
  check(member: SiteMember, step: StepContext): OrderMistake | null;
}

export interface PlanWarning extends OrderMistake {
  readonly rule: string;
  /** The file and line of the step. */
  readonly place: () => string;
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
