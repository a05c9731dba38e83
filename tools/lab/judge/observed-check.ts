import type { Judgement } from './account.ts';
import { checkNameOf, type CheckRule } from './check-rule.ts';
import { type CheckName, checksIfEvidence } from './checks.ts';
import { type Violation, violationsFromRows } from './history/ledger.ts';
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
  const checked = checksIfEvidence(observed.length > 0 || rule.describe === undefined, checkNameOf(rule) as CheckName);
  return { fates: new Map(), violations: checkViolations(rule, observed), checked };
}

export function checkViolations(rule: CheckRule, observed: readonly object[]): Violation[] {
  const check = checkNameOf(rule) as CheckName;
  const rows = rule.violations(observed);
  const violations: Violation[] =
    rule.describe === undefined
      ? violationsFromRows(check, rows, rule.symptom, { id: rule.reportedAs?.id }).map((violation) =>
          Object.assign(violation, { fields: rule.fields?.(rows) }),
        )
      : rows.map((row) => Object.assign({ check }, rule.describe!(row)));
  return violations.map((violation) =>
    Object.assign(violation, rule.class === 'liveness' && { dependsOnTiming: true }),
  );
}
