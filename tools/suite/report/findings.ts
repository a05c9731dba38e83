import type { FailureDetails } from '../../base/failure.ts';
import { isLoss } from '../../lab/judge/checks.ts';
import { failureParts } from '../../model/known-issues/signature.ts';
import { failedSteps, isExplained, numberedSteps } from './decide.ts';
import { failureDetailsOfResult, failureDetailsOfStep } from './failure-details.ts';
import type { ScenarioResult, StepResult } from './types.ts';

/**
 * Returns a key for each failure of a scenario that no known issue explains, in both of its runs. Equal failures have
 * equal keys, such as `violation contents @ step 5`. The key of a loss has no `@` part, because losses are compared
 * separately by place and size.
 */
export function unexplainedFailureKeys(result: ScenarioResult): string[] {
  const unexplained = failedSteps(result.steps).filter(
    (step) => (step.verdict ?? 'fail') === 'fail' && !isExplained(step),
  );
  // If messages were lost, ignore a failed wait for their delivery. It adds nothing to the loss, and whether a consumer
  // reads a message before it is lost depends on timing.
  const hasLoss = unexplained.some((step) => failureParts(failureDetailsOfStep(step)).some(isLoss));
  const distinct = unexplained.filter(({ awaitedLost }) => !(hasLoss && awaitedLost));
  const ofSteps = distinct.flatMap((step) => keysOfStep(result, step));
  const ofRun =
    result.verdict !== 'fail' ? [] : ofSteps.length > 0 ? ofSteps : keysAt(failureDetailsOfResult(result), 'scenario');
  return [...new Set([...ofRun, ...(result.runs ?? []).flatMap(({ findings = [] }) => findings)])].sort();
}

/** The keys of the failures that known issues explain, so that the credit can be checked later. */
export function creditedFailureKeys(result: ScenarioResult): string[] {
  const credited = failedSteps(result.steps).filter(isExplained);
  return [...new Set(credited.flatMap((step) => keysOfStep(result, step)))].sort();
}

function keysOfStep({ steps }: ScenarioResult, step: StepResult): string[] {
  const place = step.kind === 'Hook' ? 'audit' : `step ${numberedSteps(steps).indexOf(step) + 1}`;
  return keysAt(failureDetailsOfStep(step), place);
}

function findingWithoutLocation(finding: string): string {
  return finding.split(' @ ')[0]!;
}

/** Returns the violated check that a finding's key names. Returns undefined for another kind of failure. */
export function checkOfFinding(finding: string): string | undefined {
  const [kind, check] = findingWithoutLocation(finding).split(' ');
  return kind === 'violation' ? check : undefined;
}

export function isLossFinding(finding: string): boolean {
  const [, check, id] = findingWithoutLocation(finding).split(' ');
  return isLoss({ check, id });
}

function keysAt(details: FailureDetails, place: string): string[] {
  // Identify a wait of the final audit by its condition, because the audit has many waits and most have no id. Numbers
  // are removed, because they only name the replica.
  const wait =
    place === 'audit' && details.id === undefined ? details.wait?.condition.replaceAll(/\d+/g, '') : undefined;
  return failureParts(details).map((part) => {
    const key = [part.kind, part.check, part.id].filter(Boolean).join(' ');
    return isLoss(part)
      ? key
      : [key, place, wait, part.fields?.process?.replace(/-\d+$/, '')].filter(Boolean).join(' @ ');
  });
}
