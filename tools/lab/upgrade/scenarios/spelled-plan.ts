import { ScenarioError } from '../../../base/errors.ts';
import { conditionOf, lastStepOf, type UpgradeAction, type UpgradeOutcome, upgradeOutcomes } from './plan-phrases.ts';
import type { UpgradeTrial } from '../upgrade-trial.ts';
import { actionText } from '../verbs/verbs.ts';

/**
 * Runs the steps of the plan that a phrase stands for.
 * @param following the texts of the scenario's later steps. If one of the outcomes at their start is not met, that
 * step reports it, so that the failure stands at the expectation and not at the action
 */
export async function performAction(
  trial: UpgradeTrial,
  phrase: UpgradeAction,
  following: readonly string[],
): Promise<void> {
  const { stepsLeft, masters } = trial.runner;
  const last = lastStepOf(phrase, stepsLeft, masters);
  await trial.advance(last.number);
  const { step, unmet } = trial.result.steps.at(-1)!;
  const isStated = leadingOutcomes(following).some(
    (leadingOutcome) => upgradeOutcomes[leadingOutcome].condition === unmet,
  );
  if (step !== last || !isStated) trial.assertNoStepFailed();
}

/** Asserts that the plan's last step has met the postcondition that a phrase states. */
export function assertOutcome(trial: UpgradeTrial, phrase: UpgradeOutcome): void {
  const { step, unmet } = trial.result.steps.at(-1)!;
  const condition = conditionOf(phrase, step, trial.runner.masters);
  // Postconditions are checked in order, so those before the unmet one hold.
  if (unmet === undefined || step.after.indexOf(unmet) <= step.after.indexOf(condition)) trial.assertNoStepFailed();
}

/** Runs the rest of the plan, which must concern only groups that it has not touched. */
export async function upgradeOtherGroups(trial: UpgradeTrial): Promise<void> {
  const begun = new Set(trial.result.steps.flatMap(({ step }) => step.groups));
  const skipped = trial.runner.stepsLeft.find(({ groups }) => groups.some((group) => begun.has(group)));
  if (skipped !== undefined)
    throw new ScenarioError(
      `The first group still needs step ${skipped.number} of the plan (${actionText(skipped.action)}). Add it before this step.`,
    );
  await trial.run();
  trial.assertEveryStepHeld();
}

function leadingOutcomes([first = '', ...rest]: readonly string[]): UpgradeOutcome[] {
  return Object.hasOwn(upgradeOutcomes, first) ? [first as UpgradeOutcome, ...leadingOutcomes(rest)] : [];
}
