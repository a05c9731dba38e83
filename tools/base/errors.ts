// The errors that end a scenario or a command. `tools/suite/report/verdict-of-error.ts` maps their class names to
// verdicts.
import { AssertionFailure } from '../../reference-impl/base/assert.ts';
import type { FailureDetails } from './failure.ts';

export type FailureOptions = ErrorOptions & Partial<FailureDetails>;

abstract class LabError extends Error {
  readonly #details: Partial<FailureDetails>;

  constructor(message?: string, options: FailureOptions = {}) {
    super(message, options);
    const { cause: _cause, ...details } = options;
    this.#details = details;
  }

  protected get defaultKind(): FailureDetails['kind'] {
    return 'error';
  }

  get details(): FailureDetails {
    return { kind: this.defaultKind, message: this.message, ...this.#details };
  }
}

export function failureDetails(thrown: unknown): FailureDetails {
  if (thrown instanceof LabError) return thrown.details;
  return { kind: 'error', message: thrown instanceof Error ? thrown.message : String(thrown) };
}

/**
 * Whether an exception comes from a bug in the lab's own code, which says nothing about the target. System errors are
 * not bugs: they have a `code`, and `fetch` reports them as the cause of a `TypeError`.
 */
export function isLabBug(thrown: unknown): boolean {
  if (thrown instanceof AssertionFailure || !(thrown instanceof Error)) return true;
  const isBuiltIn = [TypeError, RangeError, ReferenceError, SyntaxError].some((kind) => thrown instanceof kind);
  return isBuiltIn && !(thrown.cause instanceof Error && 'code' in thrown.cause);
}

/** A `catch` handler for requests that may fail: returns null, but rethrows bugs of the lab. */
export function ignoreUnlessLabBug(thrown: unknown): null {
  if (isLabBug(thrown)) throw thrown;
  return null;
}

abstract class FailedAssertion extends LabError {
  protected override get defaultKind() {
    return 'assertion' as const;
  }
}

/** A condition did not become true in time, or stopped being true. */
export class ConditionFailure extends FailedAssertion {
  override name = 'ConditionFailure';
}

/** A process of the cluster exited unexpectedly. The message ends with the last lines of its log. */
export class ProcessExit extends LabError {
  override name = 'ProcessExit';
  protected override get defaultKind() {
    return 'process-exit' as const;
  }
}

/**
 * The target's response lacks something, such as a master or a group. A wait polls again; anywhere else the step fails.
 */
export class NotYet extends FailedAssertion {
  override name = 'NotYet';

  override get details(): FailureDetails {
    return { ...super.details, isLate: true };
  }
}

/** The steps of a feature do not fit together: one needs what no earlier step has done. Exit code 3. */
export class ScenarioError extends LabError {
  override name = 'ScenarioError';
  protected override get defaultKind() {
    return 'invalid-scenario' as const;
  }
}

/**
 * The lab could not carry out the step: a fault had no effect, or a tool broke. This says nothing about the target.
 * Exit code 2.
 */
export class Inconclusive extends LabError {
  override name = 'Inconclusive';
}

/**
 * The scenario needs what the target lacks, according to `supports` of its target file or the release that introduced
 * the requirement. Or this machine cannot run a client that the scenario needs. The scenario neither passes nor fails.
 */
export class Unsupported extends LabError {
  override name = 'Unsupported';
}

/**
 * The run cannot start as requested: a tool is missing, or a name or file is wrong. The message gives the remedy. Exit
 * code 3.
 */
export class SetupError extends LabError {
  override name = 'SetupError';
}

/** A run cannot start because of its releases. The same command works with another release. */
export class UnfitRelease extends SetupError {}

/**
 * A user's client program does not start, or breaks the protocol. Like a mistake in a feature, this says nothing about
 * the target.
 */
export class ProgramError extends ScenarioError {
  override name = 'ProgramError';
}
