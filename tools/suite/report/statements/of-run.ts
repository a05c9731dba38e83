// The verdicts of the statements in one run.
import { type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';
import { isExplained } from '../decide.ts';
import { unexplainedFailureKeys } from '../findings.ts';
import { replayCommand } from '../replay.ts';
import type { RunReport, ScenarioResult, StepResult } from '../types.ts';
import { verdictReasonText } from '../verdict.ts';
import { contradictionsOf, type JudgedStatement, judgeSections, type ScenarioOutcome } from './judge.ts';
import { isGuideSection, type StatementSection, statementSections } from './sections.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

export function statementsOfRun(report: RunReport): StatementSection<JudgedStatement>[] {
  return judgeSections(
    report.scenarios.map((scenario) => outcomeOf(report, scenario)),
    issuesWithIds(report.buildIssues ?? []),
  );
}

/**
 * Returns the report with the field `statements` added, which has the verdict on each statement that its scenarios
 * test.
 */
export function withStatements(report: RunReport): RunReport {
  const tagged = new Set(report.scenarios.flatMap(({ requirements }) => requirements));
  if (tagged.size === 0) return report;
  const statements = statementsOfRun(report)
    .flatMap((section) => section.statements)
    .filter(({ statement, verdict }) => tagged.has(statement.id) || verdict === 'does not hold')
    .map(({ statement, verdict, violations }) => ({ id: statement.id, verdict, violations }));
  return { ...report, statements };
}

/** Whether a run has a scenario for every statement of the guide, as the whole suite and `@guide` do. */
export function coversGuide({
  scenarios,
}: {
  readonly scenarios: readonly Pick<ScenarioResult, 'requirements'>[];
}): boolean {
  const tagged = new Set(scenarios.flatMap(({ requirements }) => requirements));
  return statementSections()
    .filter(isGuideSection)
    .every(({ statements }) => statements.every(({ id }) => tagged.has(id)));
}

/** The ids of the statements that a scenario's result contradicts. */
export function contradictedStatementIds(report: RunReport, scenario: ScenarioResult): string[] {
  const outcomes = [outcomeOf(report, scenario)];
  return statementSections()
    .flatMap(({ statements }) => statements)
    .filter((statement) => contradictionsOf(statement, outcomes).length > 0)
    .map(({ id }) => id);
}

/**
 * Returns whether a step passed, failed or is undecided. A failure that did not repeat in a rerun makes its scenario
 * inconclusive, so that step is undecided.
 */
export function stateOfStep({ verdict }: ScenarioResult, step: StepResult): ScenarioOutcome['steps'][number]['state'] {
  if (step.status === 'PASSED') return 'passed';
  const hasFailed = verdict === 'fail' && step.status === 'FAILED' && (step.verdict ?? 'fail') === 'fail';
  return hasFailed && !isExplained(step) ? 'failed' : 'undecided';
}

export function issuesWithIds(ids: readonly unknown[]): KnownIssue[] {
  return ids.length === 0 ? [] : knownIssues().filter(({ id }) => ids.includes(id));
}

function outcomeOf(report: RunReport, result: ScenarioResult): ScenarioOutcome {
  const { id, name, requirements, steps, observations, knownIssue } = result;
  const noted = observations.filter(({ what }) => what === auditNotes.knownIssue).map(({ value }) => value);
  return {
    scenario: id ?? name,
    statements: requirements,
    steps: steps
      .filter(({ kind }) => kind !== 'Hook')
      .map((step) => ({ text: step.text, isOutcome: step.kind === 'Outcome', state: stateOfStep(result, step) })),
    issues: issuesWithIds([...(result.knownIssues ?? (knownIssue ? [knownIssue] : [])), ...noted]),
    findings: unexplainedFailureKeys(result),
    checked: result.checks,
    reason: result.verdict === 'pass' ? '' : verdictReasonText(result),
    command: replayCommand(report, result),
  };
}
