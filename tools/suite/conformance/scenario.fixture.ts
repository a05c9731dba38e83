import { failedSteps, failureFieldsOf, worstVerdict } from '../report/decide.ts';
import type { ScenarioResult, StepResult, Verdict } from '../report/types.ts';

export function scenarioAt(uri: string, line: number, verdict: Verdict = 'pass'): ScenarioResult {
  return {
    uri,
    line,
    feature: `Feature ${uri}`,
    rule: 'A rule',
    name: `scenario ${line}`,
    requirements: [],
    tags: [],
    verdict,
    startedMs: 1,
    durationMs: 1500,
    steps: [],
    observations: [],
    failure: verdict === 'pass' ? null : 'ConditionFailure: no master\n  at x',
    deviation: null,
    evidence: null,
    ledger: null,
    broken: [],
    asked: [],
  };
}

/** The result of a built-in scenario whose steps ended like this. */
export function scenarioWith(id: string, ...steps: readonly StepResult[]): ScenarioResult {
  const passed = { ...scenarioAt('features/a.feature', 1), id, steps };
  const failed = failedSteps(steps);
  return failed.length === 0 ? passed : { ...passed, verdict: worstVerdict(failed), ...failureFieldsOf(failed[0]!) };
}
