import { ScenarioError } from '../../../base/errors.ts';
import {
  postconditionForPhrase,
  lastStepForPhrase,
  type UpgradeActionPhrase,
  type UpgradeOutcomePhrase,
  upgradeOutcomePhrases,
} from './plan-phrases.ts';
import { actionText } from '../verbs/verbs.ts';
import type { PlanSteps } from './plan-steps.ts';

/**
 * Runs the plan steps that a phrase covers.
 * @param following the texts of the scenario's later steps. If they begin with outcome phrases and one of those
 * outcomes is not met, the failure is left for that step to report, so that it appears at the expectation and not at
 * the action
 */
export async function performAction(
  trial: PlanSteps,
  phrase: UpgradeActionPhrase,
  following: readonly string[],
): Promise<void> {
  const { stepsLeft, masters } = trial.runner;
  const last = lastStepForPhrase(phrase, stepsLeft, masters);
  await trial.advance(last.number);
  const { step, unmet } = trial.result.steps.at(-1)!;
  const isStated = leadingOutcomes(following).some(
    (leadingOutcome) => upgradeOutcomePhrases[leadingOutcome].condition === unmet,
  );
  if (step !== last || !isStated) trial.assertNoStepFailed();
}

/** Asserts that the most recently run plan step has met the postcondition that a phrase states. */
export function assertOutcome(trial: PlanSteps, phrase: UpgradeOutcomePhrase): void {
  const { step, unmet } = trial.result.steps.at(-1)!;
  const condition = postconditionForPhrase(phrase, step, trial.runner.masters);
  // Postconditions are checked in order, so those before the unmet one hold.
  if (unmet === undefined || step.after.indexOf(unmet) <= step.after.indexOf(condition)) trial.assertNoStepFailed();
}

/**
 * Runs the rest of the plan. Throws `ScenarioError` if a remaining step concerns a group whose upgrade has already
 * begun.
 */
export async function upgradeOtherGroups(trial: PlanSteps): Promise<void> {
  const begun = new Set(trial.result.steps.flatMap(({ step }) => step.groups));
  const skipped = trial.runner.stepsLeft.find(({ groups }) => groups.some((group) => begun.has(group)));
  if (skipped !== undefined)
    throw new ScenarioError(
      `The first group still needs step ${skipped.number} of the plan (${actionText(skipped.action)}). Add it before this step.`,
    );
  await trial.run();
  trial.assertEveryStepHeld();
}

function leadingOutcomes([first = '', ...rest]: readonly string[]): UpgradeOutcomePhrase[] {
  return Object.hasOwn(upgradeOutcomePhrases, first) ? [first as UpgradeOutcomePhrase, ...leadingOutcomes(rest)] : [];
}
