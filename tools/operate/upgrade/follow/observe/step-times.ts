import type { OperatorAction } from '../decide/action.ts';
import type { StoredStep } from './expected-state.ts';
import type { UpgradePosition } from './position.ts';
import type { UpgradeProgress } from '../progress.ts';

/** Records when each step was shown, run and complete. A step that is repeated gets another entry. */
export class StepTimes {
  all: UpgradeProgress['times'];
  readonly #offeredMs = new Map<number, number>();
  readonly #typedMs = new Map<number, number>();

  constructor(earlier: UpgradeProgress['times']) {
    this.all = earlier;
  }

  update(position: UpgradePosition, actions: readonly OperatorAction[], atMs: number): void {
    for (const step of position.outline.runbook.steps) {
      const { number } = step;
      if (!position.hasRun(step) || position.isComplete(step)) this.#typedMs.delete(number);
      else if (!this.#typedMs.has(number)) this.#typedMs.set(number, atMs);
    }
    for (const action of actions) {
      const isOffer = action.kind === 'run' || (action.kind === 'wait' && action.phase === 'during');
      if (isOffer && !this.#offeredMs.has(action.step.number)) this.#offeredMs.set(action.step.number, atMs);
    }
  }

  /**
   * Records that a step is complete, and returns the time in milliseconds since it was shown to the operator; null if
   * it was never shown.
   */
  complete({ number }: StoredStep, heldMs: number): number | null {
    const offeredMs = this.#offeredMs.get(number);
    const typedMs = this.#typedMs.get(number) ?? heldMs;
    this.all = [...this.all, { number, ...(offeredMs !== undefined && { offeredMs }), typedMs, heldMs }];
    this.#offeredMs.delete(number);
    return offeredMs === undefined ? null : heldMs - offeredMs;
  }
}
