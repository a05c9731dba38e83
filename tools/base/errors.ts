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
 * Returns true if an exception comes from a bug in the lab's own code, and so says nothing about the servers under
 * test. System errors are not bugs. They have a `code`, and `fetch` reports them as the cause of a `TypeError`.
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
 * A response from the servers under test lacks something, such as a master or a broker group. If this is thrown while a
 * step waits for a condition, the wait polls again. Anywhere else, the step fails.
 */
export class NotYet extends FailedAssertion {
  override name = 'NotYet';

  override get details(): FailureDetails {
    return { ...super.details, isLate: true };
  }
}

/** The scenario is invalid, because a step needs something that no earlier step has done. Exit code 3. */
export class ScenarioError extends LabError {
  override name = 'ScenarioError';
  protected override get defaultKind() {
    return 'invalid-scenario' as const;
  }
}

/**
 * The lab could not carry out a step, because a fault had no effect or a tool broke. This says nothing about the
 * servers under test. Exit code 2.
 */
export class Inconclusive extends LabError {
  override name = 'Inconclusive';
}

/**
 * The scenario cannot run here, so it neither passes nor fails. Either it needs a feature that the target lacks, or
 * this machine cannot run a client that it needs. A target's features are known from `supports` in its target file, or
 * from the release that introduced each feature.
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

/**
 * A run cannot start with the RocketMQ releases that were chosen for it. The same command would work with another
 * release.
 */
export class UnsuitableReleaseError extends SetupError {}

/**
 * A user's client program does not start, or violates its protocol with Switchlab. Like a mistake in a scenario, this
 * says nothing about the servers under test.
 */
export class ProgramError extends ScenarioError {
  override name = 'ProgramError';
}
