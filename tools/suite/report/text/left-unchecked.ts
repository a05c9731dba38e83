import { countWithNoun } from '../../../base/text/units.ts';
import { isExplained, numberedSteps, failedSteps } from '../decide.ts';
import { failureDetailsOfStep } from '../failure-details.ts';
import type { ScenarioResult } from '../types.ts';
import { describeFailure } from './plain-failure.ts';
import { truncateWithEllipsis } from './readable-json.ts';
import { failedStep } from './reason.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

/**
 * Returns a sentence about the failed step, if a more serious finding of the final audit decided the verdict instead.
 * That step often points to the cause.
 */
export function earlierFailedStepText(scenario: ScenarioResult): string[] {
  const [step] = failedSteps(numberedSteps(scenario.steps));
  if (step === undefined || failedStep(scenario)?.kind !== 'Hook') return [];
  const issues = isExplained(step) ? ` with a known issue (${step.credit!.issues.join(', ')})` : '';
  return [
    `Before that, the step “${step.text}” failed${issues}. ${truncateWithEllipsis(describeFailure(failureDetailsOfStep(step)).text, 300)}`,
  ];
}

/** A sentence on the steps and the parts of the final audit that a failure kept from running. */
export function leftUncheckedText({ verdict, steps, observations }: ScenarioResult): string[] {
  if (verdict !== 'fail' && verdict !== 'deviates') return [];
  const skipped = numberedSteps(steps).filter(({ status }) => status === 'SKIPPED');
  const parts = [
    ...skipped
      .slice(0, 1)
      .map(({ text }) =>
        skipped.length === 1 ? `the step “${text}”` : `${countWithNoun(skipped.length, 'step')}, from “${text}”`,
      ),
    ...observations.filter(({ what }) => what === auditNotes.cutShort).map(({ value }) => value),
  ];
  return parts.length === 0 ? [] : [`Not checked after this failure: ${parts.join('; ')}.`];
}
