import type { FailureDetails } from '../../base/failure.ts';
import { isSafetyFailure } from '../../lab/check/checks.ts';
import { overloaded, type ScenarioResult, type ThrownError, type Verdict } from './types.ts';

/**
 * What ends a scenario, by its class: the one list of what is a verdict about the target. Anything else, a `TypeError`, a full
 * disk, a tool that is missing or a step that nobody wrote, is the lab's own trouble, and `inconclusive`.
 */
const verdictsByClass: Readonly<Record<string, Verdict>> = {
  /** A promise was not kept: in time, for as long as it should, or by the ledger. */
  ConditionFailure: 'fail',
  BrokenPromise: 'fail',
  /** A process of the target ended by itself. */
  ProcessExit: 'fail',
  /** The target gave no answer that the step could continue with. */
  NotYet: 'fail',
  /** The same, of the lab's clients: a refusal, a broken frame or body, a connection that closed, no answer in time. */
  RefusedError: 'fail',
  SwitchlabError: 'fail',
  Unsupported: 'unsupported',
};

/** So Node tells of a connection that a target refuses or breaks: `connect ECONNREFUSED 127.0.0.1:9876`. */
const ofConnection = /^(connect|read|write) E[A-Z]+/;

/** What the first error of a scenario makes of it. @param error undefined: Cucumber found no step to run */
export function verdictOfError(error: ThrownError | undefined): Verdict {
  if (error === undefined) return 'inconclusive';
  const { type, message = '' } = error;
  return verdictsByClass[type] ?? (type === 'Error' && ofConnection.test(message) ? 'fail' : 'inconclusive');
}

/** The verdict of one failed step. Overload excuses a liveness failure, and never a safety violation. */
export function verdictOfFailure(
  error: ThrownError | undefined,
  details: FailureDetails | undefined,
  isOverloaded: boolean,
): Verdict {
  if (details !== undefined && isSafetyFailure(details)) return 'fail';
  const verdict = verdictOfError(error);
  return verdict === 'fail' && isOverloaded ? 'inconclusive' : verdict;
}

/** On an overloaded machine clients retry and leaders change by themselves. */
export function wasOverloaded({ observations }: Pick<ScenarioResult, 'observations'>): boolean {
  return observations.some(({ what }) => what === overloaded);
}
