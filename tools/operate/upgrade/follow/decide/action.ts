import type { StoredStep } from '../observe/expected-state.ts';
import type { OperatorMessage } from '../text/operator-message.ts';
import { isManualStep, type RequirementResult } from './step-conditions.ts';

/** Why the operator has to deviate from the runbook's order. */
export type DeviationCause =
  /** The server has stopped, but should be running at this point of the runbook. */
  | { readonly kind: 'stopped' }
  /** The step was run too early, before steps that precede it in the runbook. */
  | { readonly kind: 'early' }
  /** These conditions cannot come true before the step is undone. */
  | { readonly kind: 'unmet'; readonly unmet: readonly RequirementResult[] }
  /**
   * The server was started without these steps, or the steps can no longer be run because a later step has changed the
   * state.
   */
  | { readonly kind: 'missed'; readonly steps: readonly StoredStep[] }
  /** The runbook requires a different replica, `master`, to be the master. */
  | { readonly kind: 'roles'; readonly master: string };

interface OnStep {
  readonly step: StoredStep;
  readonly servers: readonly string[];
}

/** What the operator should do next. */
export type OperatorAction =
  /** Do the runbook's preparation, and confirm it. */
  | { readonly kind: 'prepare' }
  | RunStepAction
  /** Confirm whether a step was run, because the cluster's state does not show it. */
  | (OnStep & { readonly kind: 'ask' })
  /** Run the rollback of an edit, a store operation or a change of permission. */
  | (OnStep & { readonly kind: 'undo'; readonly cause: DeviationCause })
  /** Start or stop servers without any other change. `step` is the step whose effect this undoes or restores. */
  | (OnStep & { readonly kind: 'start' | 'stop'; readonly cause: DeviationCause })
  | WaitAction
  | { readonly kind: 'finish' };

export interface RunStepAction extends OnStep {
  readonly kind: 'run';
  /**
   * The preconditions that the operator must check by hand, and those that are waived because the point of no return
   * has passed.
   */
  readonly verify: readonly RequirementResult[];
  /**
   * The servers that have messages which their new master lacks. The repair procedure `resync-replica` saves those
   * messages first.
   */
  readonly resync: readonly string[];
  /** The following steps that are done together with this one, because they only change files of the same servers. */
  readonly laterEdits?: readonly StoredStep[];
}

export interface WaitAction {
  readonly kind: 'wait';
  readonly step: StoredStep;
  /**
   * What the wait is for: the conditions `before` or `after` the step; the condition of a wait step (`during`); a
   * server that neither responds nor has stopped (`unclear`); or a server that is being started again to undo a stop
   * (`undoing`).
   */
  readonly phase: 'before' | 'during' | 'after' | 'unclear' | 'undoing';
  readonly unmet: readonly RequirementResult[];
  /** What is wrong with the servers that the step has started, each with its remedy. */
  readonly problems: readonly OperatorMessage[];
  readonly waitedMs: number;
  /** The replicas that have stopped replicating, and need the repair procedure `resync-replica`. */
  readonly resync: readonly string[];
}

/** Whether only the operator can tell when an action is done. */
export function needsOperatorConfirmation(action: OperatorAction): boolean {
  if (action.kind === 'run' || action.kind === 'undo') return isManualStep(action.step);
  return action.kind === 'prepare' || action.kind === 'ask';
}

export const laterEditsOf = (action: OperatorAction): readonly StoredStep[] =>
  (action.kind === 'run' && action.laterEdits) || [];
