// The input and result types of the functions that decide what the operator should do next, and helpers that build the
// results.
import type { Snapshot } from '../../../../model/cluster/snapshot.ts';
import type { OperatorAction, DeviationCause, WaitAction } from './action.ts';
import { changesServerState, isSuccessfulStartStep, type StoredStep, isStopStep } from '../observe/expected-state.ts';
import type { OperatorMessage } from '../text/operator-message.ts';
import type { RunbookSection } from '../outline.ts';
import type { UpgradePosition } from '../observe/position.ts';
import type { RequirementResult, StepRequirement } from './step-conditions.ts';

export interface DecisionContext {
  readonly position: UpgradePosition;
  readonly now: Snapshot;
  check(step: StoredStep, phase: WaitAction['phase'], requirements: readonly StepRequirement[]): RequirementResult[];
  /** Returns messages about what is wrong with the servers that a step has started. */
  problemsAfter(step: StoredStep): OperatorMessage[];
}

/**
 * The decision that a step is complete. `results` lists the conditions that do not hold, or that only the operator can
 * verify.
 */
export interface StepCompletion {
  readonly kind: 'complete';
  readonly step: StoredStep;
  readonly results: readonly RequirementResult[];
}

export type NextStepDecision =
  Exclude<OperatorAction, WaitAction> | Omit<WaitAction, 'waitedMs' | 'resync'> | StepCompletion;

export function waitDecision(
  step: StoredStep,
  phase: WaitAction['phase'],
  unmet: readonly RequirementResult[],
): Omit<WaitAction, 'waitedMs' | 'resync'> {
  return { kind: 'wait', step, phase, unmet, problems: [] };
}

/** Returns the action that waits for servers to meet a condition that they are known not to meet yet. */
export function waitForServersDecision(
  situation: DecisionContext,
  step: StoredStep,
  phase: WaitAction['phase'],
  condition: 'serves' | 'stopped',
  servers: string[],
): NextStepDecision {
  return waitDecision(step, phase, situation.check(step, phase, [{ condition, step: { ...step, servers } }]));
}

/**
 * Returns the decision to undo the section's last step that is in effect or that the operator may have run. Returns
 * undefined if there is no such step.
 */
export function undoLastStepDecision(
  position: UpgradePosition,
  section: RunbookSection,
  cause: DeviationCause,
): NextStepDecision | undefined {
  const step = section.findLast((step) =>
    changesServerState(step)
      ? position.hasRun(step)
      : step.condition === null &&
        step.back !== null &&
        (position.hasRun(step) || position.isShown(step) || position.isUncertain(step)),
  );
  if (step === undefined) return undefined;
  const isStopped = (name: string) => !position.runs(position.outline.track(name));
  const mayHaveRun = !changesServerState(step) && (position.isShown(step) || position.isUncertain(step));
  const ran = step.servers.filter((name) => position.hasRun(step, name) || (mayHaveRun && isStopped(name)));
  const kind = isStopStep(step) ? 'start' : isSuccessfulStartStep(step) ? 'stop' : 'undo';
  return { kind, step, servers: ran.length > 0 ? ran : step.servers, cause };
}
