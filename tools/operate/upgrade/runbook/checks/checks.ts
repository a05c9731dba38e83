import { readProfile } from '../../../../lab/settings/profile.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script-step.ts';
import { accountRows } from './account-checks.ts';
import { alignmentChecks } from './alignment-checks.ts';
import type { CheckRows, CheckRow } from './check-row.ts';
import { CheckSubject, type Moment, type CheckedFiles } from './check-subject.ts';
import { controllerChecks } from './controller-checks.ts';
import { fileChecks } from './file-checks.ts';
import { logChecks } from './log-checks.ts';
import type { OutputTest } from './output-test.ts';
import { serverChecks } from './server-checks.ts';
import { topicRows } from './topic-checks.ts';

export interface OperatorCheck {
  /** The condition, in English, as the command prints it. */
  readonly name: string;
  /** What the check establishes or, if it has no test, what the operator must confirm. */
  readonly expected: string;
  /** The `mqadmin` queries whose output shows it. */
  readonly commands: readonly CommandPart[];
  /** Null if no command can decide. */
  readonly test: OutputTest | null;
  /** What to do if it fails. */
  readonly remedy: string;
}

/** How long the operator should wait for a condition: the same as the lab's deadline. */
export const conditionWaitMs = readProfile('documented').deadlines.online;

const rows: Required<CheckRows> = {
  ...serverChecks,
  ...alignmentChecks,
  ...logChecks,
  ...controllerChecks,
  ...fileChecks,
  'topics known': topicRows,
  'accounts accepted': accountRows,
};

export function checkOf(
  name: string,
  { expected, commands = [], test, remedy }: CheckRow,
  subject: CheckSubject,
): OperatorCheck {
  return { name, expected, commands, test: test ?? null, remedy: remedy ?? subject.readLog };
}

export function checksOf(subject: CheckSubject, conditions: readonly Condition[]): OperatorCheck[] {
  return conditions.flatMap((condition) => rows[condition](subject).map((row) => checkOf(condition, row, subject)));
}

export type SubjectFinder = (step: ScriptStep, moment: Moment) => CheckSubject;

export function subjectFinderFor(files: CheckedFiles): SubjectFinder {
  const byGroup = Map.groupBy(files.members, ({ group }) => group);
  return (step, moment) => new CheckSubject(files, byGroup, step, moment);
}
