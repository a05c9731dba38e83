import type { StoredStep } from '../observe/expected-state.ts';
import type { OperatorMessage } from '../text/operator-message.ts';
import { isManualStep, type RequirementResult } from './step-conditions.ts';

/** Why the operator has to deviate from the runbook's order. */
export type Cause =
  /** The server should be running at this point. */
  | { readonly kind: 'stopped' }
  /** The step was run before its turn. */
  | { readonly kind: 'early' }
  /** These conditions cannot come true before the step is undone. */
  | { readonly kind: 'unmet'; readonly unmet: readonly RequirementResult[] }
  /**
   * The server was started without these steps, or the steps can no longer be run because a later step has changed the
   * state.
   */
  | { readonly kind: 'missed'; readonly steps: readonly StoredStep[] }
  /** The runbook needs another replica as master. */
  | { readonly kind: 'roles'; readonly master: string };

interface OnStep {
  readonly step: StoredStep;
  readonly servers: readonly string[];
}

/** What the operator should do next. */
export type Action =
  /** Do the runbook's preparation, and confirm it. */
  | { readonly kind: 'prepare' }
  | Run
  /** Confirm whether a step was run, because the cluster's state does not show it. */
  | (OnStep & { readonly kind: 'ask' })
  /** Run the rollback of an edit, a store operation or a change of permission. */
  | (OnStep & { readonly kind: 'undo'; readonly cause: Cause })
  /** Start or stop servers without any other change. `step` is the step whose effect this undoes or restores. */
  | (OnStep & { readonly kind: 'start' | 'stop'; readonly cause: Cause })
  | Wait
  | { readonly kind: 'finish' };

export interface Run extends OnStep {
  readonly kind: 'run';
  /**
   * The preconditions that the operator must check by hand, and those that are waived because the point of no return
   * has passed.
   */
  readonly verify: readonly RequirementResult[];
  /** The servers with messages that their new master lacks. The procedure resync-replica saves those messages first. */
  readonly resync: readonly string[];
  /** The following steps that are done together with this one, because they only change files of the same servers. */
  readonly laterEdits?: readonly StoredStep[];
}

export interface Wait {
  readonly kind: 'wait';
  readonly step: StoredStep;
  /**
   * `before` or `after` the step; `during` a wait step; `unclear` if its server neither responds nor has stopped;
   * `undoing` while a server starts again after a stop.
   */
  readonly phase: 'before' | 'during' | 'after' | 'unclear' | 'undoing';
  readonly unmet: readonly RequirementResult[];
  /** What is wrong with the servers that the step has started, each with its remedy. */
  readonly problems: readonly OperatorMessage[];
  readonly waitedMs: number;
  /** The replicas that have stopped copying, and need the procedure resync-replica. */
  readonly resync: readonly string[];
}

/** Whether only the operator can tell when an action is done. */
export function needsAnswer(action: Action): boolean {
  if (action.kind === 'run' || action.kind === 'undo') return isManualStep(action.step);
  return action.kind === 'prepare' || action.kind === 'ask';
}

export const laterEditsOf = (action: Action): readonly StoredStep[] =>
  (action.kind === 'run' && action.laterEdits) || [];
