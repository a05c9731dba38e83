import { errorText } from '../../reference-impl/base/errors.ts';
import { failureDetails, isLabBug, ProcessExit } from '../../tools/base/errors.ts';
import { cutOffObservationName, recoveryCheckStep } from '../../tools/lab/actions/faults/recovery-check.ts';
import { isLoss, isSafetyFailure, violationsInFailure } from '../../tools/lab/judge/checks.ts';
import type { RecordObservation } from '../../tools/lab/trial/trial.ts';
import { skippedStepObservationName } from '../../tools/suite/report/types.ts';

/**
 * Decides which steps of a generated scenario are skipped: steps that cannot be carried out, and steps that remain when
 * the run's time limit is reached.
 */
export class OptionalSteps {
  readonly #observe: RecordObservation;
  readonly #cutOffMs: number;
  #sentence = '';
  #isOptional = false;
  #checks = 0;
  #isCutOff = false;
  #leavesOutStep = false;

  constructor(observe: RecordObservation, cutOffMs = Infinity) {
    this.#observe = observe;
    this.#cutOffMs = cutOffMs;
  }

  begin(sentence: string, isOptional: boolean): void {
    if (this.#sentence === recoveryCheckStep && !this.#isCutOff) {
      this.#checks++;
      this.#isCutOff = Date.now() > this.#cutOffMs;
      if (this.#isCutOff)
        this.#observe(cutOffObservationName, this.#checks, 'the time is up, so the remaining faults are left out');
    }
    this.#leavesOutStep = this.#isCutOff && (isOptional || sentence === recoveryCheckStep);
    this.#sentence = sentence;
    this.#isOptional = isOptional;
  }

  /**
   * Returns true if the step that has just begun must be skipped. It returns true only once for each step, because the
   * hooks that follow the step also call it, and they must run.
   */
  leavesOutStep(): boolean {
    const isLeftOut = this.#leavesOutStep;
    this.#leavesOutStep = false;
    return isLeftOut;
  }

  /**
   * Returns true, and records the failure, if the step that threw is optional and can be skipped. A step is never
   * skipped after a process exit, a hung shutdown, a safety violation or a bug in the lab.
   */
  skipsFailedStep(thrown: unknown): boolean {
    if (!this.#isOptional || thrown instanceof ProcessExit || isLabBug(thrown)) return false;
    const details = failureDetails(thrown);
    if (details.id === 'process-stops' || isSafetyFailure(details) || violationsInFailure(details).some(isLoss))
      return false;
    this.#observe(
      skippedStepObservationName,
      this.#sentence,
      `“${this.#sentence}” could not be carried out: ${errorText(thrown)}`,
    );
    return true;
  }
}
