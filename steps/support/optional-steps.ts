import { errorText } from '../../reference-impl/base/errors.ts';
import { failureDetails, isLabBug, ProcessExit } from '../../tools/base/errors.ts';
import { cutOffNote, recoveryCheckStep } from '../../tools/lab/actions/faults/recovery-check.ts';
import { isLoss, isSafetyFailure, violationsIn } from '../../tools/lab/judge/checks.ts';
import type { Observe } from '../../tools/lab/trial/trial.ts';
import { skippedStep } from '../../tools/suite/report/types.ts';

/**
 * Decides which steps of a generated scenario are left out: those that cannot be carried out, and those for which the
 * time is up.
 */
export class OptionalSteps {
  readonly #observe: Observe;
  readonly #cutOffMs: number;
  #sentence = '';
  #isOptional = false;
  #checks = 0;
  #isCutOff = false;
  #leavesOutStep = false;

  constructor(observe: Observe, cutOffMs = Infinity) {
    this.#observe = observe;
    this.#cutOffMs = cutOffMs;
  }

  begin(sentence: string, isOptional: boolean): void {
    if (this.#sentence === recoveryCheckStep && !this.#isCutOff) {
      this.#checks++;
      this.#isCutOff = Date.now() > this.#cutOffMs;
      if (this.#isCutOff)
        this.#observe(cutOffNote, this.#checks, 'the time is up, so the remaining faults are left out');
    }
    this.#leavesOutStep = this.#isCutOff && (isOptional || sentence === recoveryCheckStep);
    this.#sentence = sentence;
    this.#isOptional = isOptional;
  }

  /** Whether the step that has just begun is left out. True only once, because the hooks after it must run. */
  leavesOutStep(): boolean {
    const isLeftOut = this.#leavesOutStep;
    this.#leavesOutStep = false;
    return isLeftOut;
  }

  /**
   * Records that an optional step failed, and returns true to skip it. Process exits, hung shutdowns, safety violations
   * and lab defects are never skipped.
   */
  skipsFailedStep(thrown: unknown): boolean {
    if (!this.#isOptional || thrown instanceof ProcessExit || isLabBug(thrown)) return false;
    const details = failureDetails(thrown);
    if (details.id === 'process-stops' || isSafetyFailure(details) || violationsIn(details).some(isLoss)) return false;
    this.#observe(skippedStep, this.#sentence, `“${this.#sentence}” could not be carried out: ${errorText(thrown)}`);
    return true;
  }
}
