// The known issues that a failure's page names.
import { type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';
import type { FoundLossTrace } from '../../../operate/explain/diagnosis/traces.ts';
import type { ScenarioResult } from '../types.ts';

export interface KnownCause {
  readonly issue: KnownIssue;
  /**
   * Why the issue is named. `verdict`: the issue explains the whole failure. `part`: it explains only part of the
   * failure. `trace`: its characteristic lines are in the logs.
   */
  readonly basis: 'verdict' | 'part' | 'trace';
}

export function knownCauses(scenario: ScenarioResult, traces: readonly FoundLossTrace[]): KnownCause[] {
  const { knownIssue, knownIssues: others = [], verdict } = scenario;
  const ids = new Set([...(knownIssue === undefined ? [] : [knownIssue]), ...others]);
  const credited = [...ids].flatMap((id) => knownIssues().find((issue) => issue.id === id) ?? []);
  if (verdict === 'deviates' && credited.length > 0) return credited.map((issue) => ({ issue, basis: 'verdict' }));
  const traced = [...new Set(traces.map(({ issue }) => issue))].filter(({ id }) => !ids.has(id));
  return [
    ...credited.map((issue) => ({ issue, basis: 'part' as const })),
    ...traced.map((issue) => ({ issue, basis: 'trace' as const })),
  ];
}
