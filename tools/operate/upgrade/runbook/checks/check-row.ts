import { t } from '../../../../base/text/language.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { CheckSubject } from './check-subject.ts';
import type { OutputTest } from './output-test.ts';

/** One check of a condition. A condition has one for each group or server that needs a command of its own. */
export interface CheckRow {
  /** What the check establishes or, if it has no test, what the operator must confirm. */
  readonly expected: string;
  /** The `mqadmin` queries whose output shows it. */
  readonly commands?: readonly CommandPart[];
  /** Absent if no command can decide. */
  readonly test?: OutputTest | undefined;
  /** What to do if it fails. Default: read the log. */
  readonly remedy?: string;
}

export type CheckRows = Readonly<Partial<Record<Condition, (subject: CheckSubject) => CheckRow[]>>>;

/** A row whose test reads the output of its queries. */
export function tested(
  row: CheckRow & { readonly commands: readonly CommandPart[] },
  test: Omit<OutputTest, 'sources'>,
): CheckRow {
  return { ...row, test: row.commands.length === 0 ? undefined : { ...test, sources: row.commands } };
}

export const replicationRemedy = (): string =>
  t`If a slave is behind, keep waiting as long as its lag shrinks. If the lag does not shrink, read the slave's store.log, and check that the slave can reach the master's HA port.`;
