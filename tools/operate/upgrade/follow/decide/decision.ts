// The input and the result of deciding what to do next.
import type { Snapshot } from '../../../../model/cluster/snapshot.ts';
import type { Action, Cause, Wait } from './action.ts';
import { changesServerState, starts, type StoredStep, stops } from '../observe/expected-state.ts';
import type { OperatorMessage } from '../text/operator-message.ts';
import type { Section } from '../outline.ts';
import type { Position } from '../observe/position.ts';
import type { RequirementResult, StepRequirement } from './step-conditions.ts';

export interface Situation {
  readonly position: Position;
  readonly now: Snapshot;
  check(step: StoredStep, phase: Wait['phase'], requirements: readonly StepRequirement[]): RequirementResult[];
  /** What is wrong with the servers that a step has started. */
  problemsAfter(step: StoredStep): OperatorMessage[];
}

/**
 * The decision that a step is complete. `results` lists the conditions that do not hold, or that only the operator can
 * verify.
 */
export interface Completion {
  readonly kind: 'complete';
  readonly step: StoredStep;
  readonly results: readonly RequirementResult[];
}

export type Decision = Exclude<Action, Wait> | Omit<Wait, 'waitedMs' | 'resync'> | Completion;

export function wait(
  step: StoredStep,
  phase: Wait['phase'],
  unmet: readonly RequirementResult[],
): Omit<Wait, 'waitedMs' | 'resync'> {
  return { kind: 'wait', step, phase, unmet, problems: [] };
}

/** Returns the action that waits for servers to meet a condition that they are known not to meet yet. */
export function waitFor(
  situation: Situation,
  step: StoredStep,
  phase: Wait['phase'],
  condition: 'serves' | 'stopped',
  servers: string[],
): Decision {
  return wait(step, phase, situation.check(step, phase, [{ condition, step: { ...step, servers } }]));
}

/** Undoes the last step of a section that is in effect, or that the operator may have run. */
export function undoLast(position: Position, section: Section, cause: Cause): Decision | undefined {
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
  const kind = stops(step) ? 'start' : starts(step) ? 'stop' : 'undo';
  return { kind, step, servers: ran.length > 0 ? ran : step.servers, cause };
}
