import { readProfile } from '../../../../lab/settings/profile.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script-step.ts';
import { accountCheckRows } from './account-checks.ts';
import { alignmentChecks } from './alignment-checks.ts';
import type { CheckRowBuilders, CheckRow } from './check-row.ts';
import { CheckSubject, type BeforeOrAfterStep, type CheckedFiles } from './check-subject.ts';
import { controllerChecks } from './controller-checks.ts';
import { fileChecks } from './file-checks.ts';
import { logChecks } from './log-checks.ts';
import type { OutputTest } from './output-test.ts';
import { serverChecks } from './server-checks.ts';
import { topicCheckRows } from './topic-checks.ts';

export interface OperatorCheck {
  /** The name of the condition, always in English, as the check's command prints it. */
  readonly name: string;
  /** What the check establishes or, if it has no test, what the operator must confirm. */
  readonly expected: string;
  /** The `mqadmin` queries whose output shows whether the condition holds. */
  readonly commands: readonly CommandPart[];
  /** The automatic test that prints PASS or FAIL; null if no command can decide the condition. */
  readonly test: OutputTest | null;
  /** What the operator should do if the check fails. */
  readonly remedy: string;
}

/** How long the operator should wait for a condition: the same as the lab's deadline. */
export const conditionWaitMs = readProfile('documented').deadlines.online;

const rows: Required<CheckRowBuilders> = {
  ...serverChecks,
  ...alignmentChecks,
  ...logChecks,
  ...controllerChecks,
  ...fileChecks,
  'topics known': topicCheckRows,
  'accounts accepted': accountCheckRows,
};

export function toOperatorCheck(
  name: string,
  { expected, commands = [], test, remedy }: CheckRow,
  subject: CheckSubject,
): OperatorCheck {
  return { name, expected, commands, test: test ?? null, remedy: remedy ?? subject.readLog };
}

export function checksForConditions(subject: CheckSubject, conditions: readonly Condition[]): OperatorCheck[] {
  return conditions.flatMap((condition) =>
    rows[condition](subject).map((row) => toOperatorCheck(condition, row, subject)),
  );
}

export type SubjectFinder = (step: ScriptStep, moment: BeforeOrAfterStep) => CheckSubject;

export function subjectFinderFor(files: CheckedFiles): SubjectFinder {
  const byGroup = Map.groupBy(files.members, ({ group }) => group);
  return (step, moment) => new CheckSubject(files, byGroup, step, moment);
}
