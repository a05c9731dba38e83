import type { ScenarioResult, Verdict } from '../report/types.ts';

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
