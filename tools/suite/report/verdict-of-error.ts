import type { FailureDetails } from '../../base/failure.ts';
import { isSafetyFailure, isWrongValue } from '../../lab/judge/checks.ts';
import { overloadedObservationName, type ScenarioResult, type ThrownError, type Verdict } from './types.ts';

/**
 * The error classes that give a verdict about the target. Any other error, such as a `TypeError`, a full disk, a
 * missing tool or an undefined step, is a problem of the lab and is `inconclusive`.
 */
const verdictsByClass: Readonly<Record<string, Verdict>> = {
  /** A wait timed out, a condition stopped holding, or an invariant was violated. */
  ConditionFailure: 'fail',
  BrokenPromise: 'fail',
  /** A process of the target exited unexpectedly. */
  ProcessExit: 'fail',
  /** The target gave no response that the step could continue with. */
  NotYet: 'fail',
  /** Errors of the lab's clients: a refusal, a malformed frame or body, a closed connection or a timeout. */
  RefusedError: 'fail',
  SwitchlabError: 'fail',
  Unsupported: 'unsupported',
};

/** Matches Node's messages for a refused or reset connection, such as `connect ECONNREFUSED 127.0.0.1:9876`. */
const ofConnection = /^(connect|read|write) E[A-Z]+/;

/**
 * Returns the verdict that an error implies.
 * @param error undefined if Cucumber found no step definition to run
 */
export function verdictOfError(error: ThrownError | undefined): Verdict {
  if (error === undefined) return 'inconclusive';
  const { type, message = '' } = error;
  return verdictsByClass[type] ?? (type === 'Error' && ofConnection.test(message) ? 'fail' : 'inconclusive');
}

/**
 * Returns the verdict of one failed step. Machine overload makes a failure inconclusive only if something was late,
 * never for a safety violation, a wrong value or the exit of a server.
 */
export function verdictOfFailure(
  error: ThrownError | undefined,
  details: FailureDetails | undefined,
  isOverloaded: boolean,
): Verdict {
  if (details !== undefined && isSafetyFailure(details)) return 'fail';
  const exit = details && serverExitCause(details);
  if (exit !== undefined) return exit === 'by itself' ? 'fail' : 'inconclusive';
  const verdict = verdictOfError(error);
  const isExcused = isOverloaded && (details === undefined || !isWrongValue(details));
  return verdict === 'fail' && isExcused ? 'inconclusive' : verdict;
}

/**
 * The exit statuses of a process that the kernel's out-of-memory killer has ended: the signal itself, and the exit code
 * that a start script reports for it.
 */
const killedBySystem: ReadonlySet<string | undefined> = new Set(['SIGKILL', 'exit code 137']);

/** Why a server exited. Undefined for any other failure, including the exit of a client. */
export function serverExitCause({ kind, fields }: FailureDetails): 'by itself' | 'by the system' | undefined {
  if (kind !== 'process-exit' || fields?.process === undefined) return undefined;
  return killedBySystem.has(fields.exit) ? 'by the system' : 'by itself';
}

/** Whether the machine was overloaded, which can cause client retries and leader changes without any fault. */
export function wasOverloaded({ observations }: Pick<ScenarioResult, 'observations'>): boolean {
  return observations.some(({ what }) => what === overloadedObservationName);
}
