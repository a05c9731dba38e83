import { auditChecks } from '../../../lab/assertions/checks/audit-checks.ts';
import { checkNameOf } from '../../../lab/judge/check-rule.ts';
import { invariants } from '../../../lab/judge/invariant-table.ts';

/** What each check expects, and the symptom of its violation. Ordered by severity, the worst first. */
export const checkDescriptions: Readonly<Record<string, readonly [expected: string, symptom: string]>> =
  Object.fromEntries([
    ...Object.entries(invariants).map(([name, [, expects, symptom]]) => [name, [expects, symptom]]),
    ...auditChecks
      .filter((check) => !(checkNameOf(check) in invariants))
      .map((check) => [checkNameOf(check), [check.expects, check.symptom]]),
  ]);
