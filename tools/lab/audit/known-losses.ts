import type { KnownIssue } from '../../model/known-issues/known-issue.ts';
import type { FailureDetails } from '../../base/failure.ts';
import { violationsInFailure, isLoss } from '../judge/checks.ts';
import { attributeFailuresToIssues, type FailedStep } from '../judge/credit/credit.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { violationFailure, saveViolations } from '../run/violations.ts';
import { readProcessEvidence } from './process-files.ts';

/** A loss that the final audit found but that did not stop it. The report lists it as a failure of the audit. */
export interface SetAsideLoss {
  readonly atMs: number;
  readonly details: FailureDetails;
}

/** Lets the final audit continue after losses that known issues explain, so that they hide no other failure. */
export class KnownLosses {
  readonly setAside: SetAsideLoss[] = [];
  scenarioId: string | undefined;
  failedStep: FailedStep | undefined;
  readonly #issues: readonly KnownIssue[];
  readonly #evidenceFolder: string;

  constructor(issues: readonly KnownIssue[], evidenceFolder: string) {
    this.#issues = issues;
    this.#evidenceFolder = evidenceFolder;
  }

  /**
   * Sets these violations aside if the scenario has a loss, known issues explain all its failures, and none of them
   * leaves a damaged store. Returns whether the audit can continue.
   */
  absorb(violations: readonly Violation[]): boolean {
    const added = violations.length === 0 ? [] : [{ atMs: Date.now(), details: violationFailure(violations) }];
    const failed = [...this.setAside, ...added]
      .map(({ details }): FailedStep => ({ text: '', details }))
      .concat(this.failedStep ?? []);
    if (this.#issues.length === 0 || !failed.some(({ details }) => violationsInFailure(details).some(isLoss)))
      return false;
    const credits = attributeFailuresToIssues(
      { id: this.scenarioId, failed },
      this.#issues,
      readProcessEvidence(this.#evidenceFolder),
    );
    const damages = (id: string) => this.#issues.some((issue) => issue.id === id && issue.audit?.leavesDamage);
    if (credits.some(({ isComplete, issues }) => !isComplete || issues.some(damages))) return false;
    saveViolations(violations, this.#evidenceFolder);
    this.setAside.push(...added);
    return true;
  }
}
