// Extracts the details of a scenario's failures that the published records of runs, searches and failovers keep.
import { isDivergence } from '../../lab/judge/checks.ts';
import { failureParts } from '../../model/known-issues/signature.ts';
import { failedSteps, isExplained } from '../report/decide.ts';
import { failureDetailsOfStep } from '../report/failure-details.ts';
import { hadMissingMessages } from '../report/loss.ts';
import type { ScenarioResult } from '../report/types.ts';

const partsOf = ({ steps }: ScenarioResult) =>
  failedSteps(steps).flatMap((step) => failureParts(failureDetailsOfStep(step)));

/** Each failed check or wait with its id, such as `replica-queues gap`, whether or not a known issue explains it. */
export function failedChecksOf(scenario: ScenarioResult): string[] {
  return [...new Set(partsOf(scenario).map(({ kind, check, id }) => [check ?? kind, id].filter(Boolean).join(' ')))];
}

export function haveReplicasDiverged(scenario: ScenarioResult): boolean {
  return partsOf(scenario).some(isDivergence);
}

/** Whether messages were missing that no known issue explains, even if they may only have been late. */
export function hasUnexplainedMissing(scenario: ScenarioResult): boolean {
  if (scenario.verdict !== 'deviates') return hadMissingMessages(scenario);
  const steps = scenario.steps.filter((step) => !isExplained(step) && !step.awaitedLost);
  return hadMissingMessages({ verdict: scenario.verdict, steps, observations: [] });
}
