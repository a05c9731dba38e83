import type { Judgement } from './account.ts';
import { checkNameOf, type CheckRule } from './check-rule.ts';
import type { CheckName } from './checks.ts';
import { violationsFromRows } from './history/ledger.ts';
import type { BaseReading } from './history/reading.ts';

export interface CheckReading extends BaseReading {
  readonly type: 'check';
  /** The id of the check. */
  readonly check: string;
  readonly observed: readonly object[];
}

export function judgeCheck({ check: id, observed }: CheckReading, rules: ReadonlyMap<string, CheckRule>): Judgement {
  const rule = rules.get(id);
  if (rule === undefined) throw new Error(`The history has a reading of the check ${id}, whose rule the judge lacks.`);
  const check = checkNameOf(rule) as CheckName;
  const rows = rule.violations(observed);
  const violations = violationsFromRows(check, rows, rule.symptom, { id: rule.reportedAs?.id }).map((violation) =>
    Object.assign(violation, { fields: rule.fields?.(rows) }, rule.class === 'liveness' && { dependsOnTiming: true }),
  );
  return { fates: new Map(), violations, checked: [check] };
}
