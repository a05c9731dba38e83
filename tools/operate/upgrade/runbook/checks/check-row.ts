import { t } from '../../../../base/text/language.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { CheckSubject } from './check-subject.ts';
import type { OutputTest } from './output-test.ts';

/**
 * One check of a condition in the runbook. A condition has one row for each group or server that needs a separate
 * command.
 */
export interface CheckRow {
  /** What the check establishes or, if it has no test, what the operator must confirm. */
  readonly expected: string;
  /** The `mqadmin` queries whose output shows whether the condition holds. */
  readonly commands?: readonly CommandPart[];
  /** The automatic test that prints PASS or FAIL; absent if no command can decide the condition. */
  readonly test?: OutputTest | undefined;
  /** What the operator should do if the check fails. The default is to read the server's log. */
  readonly remedy?: string;
}

export type CheckRowBuilders = Readonly<Partial<Record<Condition, (subject: CheckSubject) => CheckRow[]>>>;

/** Adds to a row a test that reads the output of the row's own queries. */
export function withOutputTest(
  row: CheckRow & { readonly commands: readonly CommandPart[] },
  test: Omit<OutputTest, 'sources'>,
): CheckRow {
  return { ...row, test: row.commands.length === 0 ? undefined : { ...test, sources: row.commands } };
}

export const replicationRemedy = (): string =>
  t`If a slave is behind, keep waiting as long as its lag shrinks. If the lag does not shrink, read the slave's store.log, and check that the slave can reach the master's HA port.`;
