import type { FailureDetails } from '../../base/failure.ts';
import { isLoss } from '../../lab/judge/checks.ts';
import { failureParts } from '../../model/known-issues/signature.ts';
import { failedSteps, isExplained, numberedSteps } from './decide.ts';
import { detailsOf, detailsOfStep } from './failure-details.ts';
import type { ScenarioResult } from './types.ts';

/**
 * Every failure of a scenario that no known issue explains, in both of its runs. Equal failures have equal keys:
 * `violation contents @ step 5`. A loss has no place here, because losses are also compared by place and size.
 */
export function findingsOf(result: ScenarioResult): string[] {
  const scenarioSteps = numberedSteps(result.steps);
  const unexplained = failedSteps(result.steps).filter(
    (step) => (step.verdict ?? 'fail') === 'fail' && !isExplained(step),
  );
  // Whether a consumer reads a message before it is lost depends on timing, so a wait for it adds nothing to the loss.
  const hasLoss = unexplained.some((step) => failureParts(detailsOfStep(step)).some(isLoss));
  const distinct = unexplained.filter(({ awaitedLost }) => !(hasLoss && awaitedLost));
  const ofSteps = distinct.flatMap((step) =>
    keysAt(detailsOfStep(step), step.kind === 'Hook' ? 'audit' : `step ${scenarioSteps.indexOf(step) + 1}`),
  );
  const ofRun = result.verdict !== 'fail' ? [] : ofSteps.length > 0 ? ofSteps : keysAt(detailsOf(result), 'scenario');
  return [...new Set([...ofRun, ...(result.runs ?? []).flatMap(({ findings = [] }) => findings)])].sort();
}

/** A finding without its place, as old results record it. */
export function withoutPlace(finding: string): string {
  return finding.split(' @ ')[0]!;
}

/** The number of the step in which a finding occurred. Undefined for the final audit, and for a loss. */
export function stepOfFinding(finding: string): number | undefined {
  const [, step] = / @ step (\d+)/.exec(finding) ?? [];
  return step === undefined ? undefined : Number(step);
}

/** The violated check. Undefined for another kind of failure. */
export function checkOfFinding(finding: string): string | undefined {
  const [kind, check] = withoutPlace(finding).split(' ');
  return kind === 'violation' ? check : undefined;
}

export function isLossFinding(finding: string): boolean {
  const [, check, id] = withoutPlace(finding).split(' ');
  return isLoss({ check, id });
}

function keysAt(details: FailureDetails, place: string): string[] {
  // Most waits have no id, and the audit has many of them. Numbers are left out, because they name the replica.
  const wait =
    place === 'audit' && details.id === undefined ? details.wait?.condition.replaceAll(/\d+/g, '') : undefined;
  return failureParts(details).map((part) => {
    const key = [part.kind, part.check, part.id].filter(Boolean).join(' ');
    return isLoss(part)
      ? key
      : [key, place, wait, part.fields?.process?.replace(/-\d+$/, '')].filter(Boolean).join(' @ ');
  });
}
