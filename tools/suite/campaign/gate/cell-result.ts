// Converts the run of a cell into a `ScenarioResult`, from which the run's steps and report page are rendered.
import path from 'node:path';
import type { FailureDetails } from '../../../base/failure.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { Violation } from '../../../lab/judge/history/ledger.ts';
import { violationFailure } from '../../../lab/run/violations.ts';
import { auditStep, failedSteps, markStepFailed, failureFieldsOf } from '../../report/decide.ts';
import { reportedViolation } from '../../report/message-verdict.ts';
import type { ScenarioResult, StepResult } from '../../report/types.ts';
import { stepText } from '../action.ts';
import { evidenceFeatureFile } from '../simulated/evidence.ts';
import type { ExecutedAction, SimulatedRun } from '../simulated/simulate.ts';

/** The line number of the scenario in the feature file that `writeEvidence` writes. */
const scenarioLine = 6;

/**
 * Returns a simulated run in the form of a scenario result.
 * @param folder contains the run's evidence
 */
export function cellRunAsScenarioResult(name: string, run: SimulatedRun, folder: string): ScenarioResult {
  const { schedule, violations, timeline, endMs } = run;
  const startedMs = timeline[0]?.atMs ?? endMs;
  const steps = stepsOf(run, startedMs);
  const [failed] = failedSteps(steps);
  return {
    uri: path.relative(projectRoot, path.join(folder, evidenceFeatureFile)),
    line: scenarioLine,
    feature: 'Seen in simulation',
    rule: '',
    name,
    requirements: [],
    tags: [],
    verdict: failed === undefined ? 'pass' : 'fail',
    startedMs,
    durationMs: endMs - startedMs,
    steps,
    observations: [],
    ...(failed === undefined ? { failure: null } : failureFieldsOf(failed)),
    deviation: null,
    evidence: '.',
    ledger: null,
    broken: violations.map(reportedViolation),
    asked: Object.entries(schedule.settings).map(([key, value]) => ({ of: 'broker', key, value, default: null })),
  };
}

function stepsOf({ schedule, played, violations, startFailure, endMs }: SimulatedRun, startedMs: number): StepResult[] {
  const learner = schedule.hasLearner ? ', of which the third is a learner' : '';
  const start = passed('Context', 'Given', `${schedule.group}${learner}, with the production workload`, {
    atMs: startedMs,
    endedMs: played[0]?.atMs ?? endMs,
  });
  if (startFailure !== undefined) {
    const details: FailureDetails = { kind: 'error', message: startFailure, expected: 'the cluster starts' };
    return [markStepFailed(start, details, 'fail')];
  }
  const ofActions = played.map((action, i) => stepOf(action, played[i + 1]?.atMs ?? endMs));
  const ofChecks = new Set(played.flatMap((action) => action.violations ?? []));
  return [
    start,
    ...ofActions,
    failedBy(
      auditStep(endMs),
      violations.filter((violation) => !ofChecks.has(violation)),
    ),
  ];
}

function stepOf({ action, atMs, isDone, violations = [] }: ExecutedAction, endedMs: number): StepResult {
  if (action.kind === 'check')
    return failedBy(passed('Outcome', 'Then', stepText(action), { atMs, endedMs }), violations);
  const trigger = action.at === null ? '' : `, once ${action.at}`;
  const step = passed('Action', 'When', stepText(action) + trigger, { atMs, endedMs });
  return isDone ? step : { ...step, status: 'SKIPPED' };
}

function passed(
  kind: string,
  keyword: string,
  text: string,
  { atMs, endedMs }: Record<'atMs' | 'endedMs', number>,
): StepResult {
  return { kind, keyword, text, status: 'PASSED', endedMs, durationMs: endedMs - atMs, message: null };
}

function failedBy(step: StepResult, violations: readonly Violation[]): StepResult {
  return violations.length === 0 ? step : markStepFailed(step, violationFailure(violations), 'fail');
}
