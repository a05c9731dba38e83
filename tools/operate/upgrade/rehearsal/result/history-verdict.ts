import type { CheckName } from '../../../../lab/judge/checks.ts';
import { type History, judgeHistory } from '../../../../lab/judge/judge.ts';
import type { Violation } from '../../../../lab/judge/history/ledger.ts';
import { auditChecks } from '../../../../lab/assertions/checks/audit-checks.ts';

/** The result of judging the history of the rehearsal's cluster. */
export interface RehearsalEvidence {
  /**
   * The checks for which the history had evidence (`checked`), and the required checks for which it had none
   * (`unproved`).
   */
  readonly checked: readonly CheckName[];
  readonly unproved: readonly CheckName[];
  readonly violations: readonly Violation[];
}

export function judgeRehearsal(history: History): RehearsalEvidence {
  const { checked, unproved, findings } = judgeHistory(history, auditChecks);
  const violations = new Map(findings.map(({ violation }) => [violation.text, violation]));
  return { checked, unproved, violations: [...violations.values()] };
}
