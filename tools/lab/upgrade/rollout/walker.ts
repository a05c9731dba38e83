import { type Random, seededRandom } from '../../../../reference-impl/base/random.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { keysOf } from '../../judge/history/ledger.ts';
import type { PlanRunner } from '../run/plan-runner.ts';
import type { PlanSteps } from '../scenarios/plan-steps.ts';
import { planOfChanges } from './change-plan.ts';
import { StateProbe, whyFails } from './probe.ts';
import {
  describeParts,
  expectedOutcome,
  isHarmful,
  serversIn,
  type State,
  stateId,
  type StateOutcome,
  stateText,
  stepsFrom,
} from './states.ts';
import { isAsExpected, type Visit, visitObservation } from './visits.ts';
import type { Change, Walk } from './walks.ts';

/**
 * Takes one cluster through every state of a walk, depth first. Each state is thus entered by one change and left by
 * its rollback, and the cluster ends where it began.
 */
export class Walker {
  readonly #steps: PlanSteps;
  readonly #walk: Walk;
  readonly #probe: StateProbe;
  readonly #random: Random;
  readonly #visited = new Set<string>();
  /** A sentence for each state that is not as expected. */
  readonly #surprises = new Map<string, string>();
  /** The number of sends before the first state that is expected to lose data. */
  #safeSends = Infinity;

  constructor(steps: PlanSteps, walk: Walk, seed: number) {
    this.#steps = steps;
    this.#walk = walk;
    this.#probe = new StateProbe(steps);
    this.#random = seededRandom(seed);
  }

  async visitEveryState(): Promise<void> {
    const finding = await this.#probe.tryAll(serversIn(this.#walk, []));
    if (this.#record([], { state: stateId([]), from: null, wayBack: null, ...finding })) await this.#goOnFrom([]);
  }

  assertAsExpected(): void {
    if (this.#surprises.size > 0) throw new ConditionFailure([...this.#surprises.values()].join(' '));
  }

  async assertMessagesKept(): Promise<void> {
    const atRisk = this.#steps.load.attempts.slice(this.#safeSends);
    await (atRisk.length === 0 ? this.#steps.assertNoLoss() : this.#steps.assertNoLossBut(keysOf(atRisk)));
  }

  /** Returns whether the cluster is back in `state`, and works. */
  async #goOnFrom(state: State): Promise<boolean> {
    const ranked = stepsFrom(this.#walk, state).map((step) => ({ step, rank: this.#random.next() }));
    for (const { step } of ranked.sort((a, b) => a.rank - b.rank))
      if (!this.#visited.has(stateId(step.next)) && !(await this.#visit(state, step.change, step.next))) return false;
    return true;
  }

  async #visit(from: State, change: Change, state: State): Promise<boolean> {
    const walk = this.#walk;
    const expected = this.#expectedIn(state);
    if (expected === 'loses data') this.#safeSends = Math.min(this.#safeSends, this.#steps.load.attempts.length);
    const runner = await this.#steps.runnerFor(planOfChanges(walk, from, [change]), isHarmful(expected));
    const { outcome, steps } = await runner.run();
    const finding = await this.#probe.tryAll(serversIn(walk, state));
    if (outcome !== 'completed' && finding.observed === expected)
      throw new ConditionFailure(`The change to ${this.#textOf(state)} ${outcome}: ${steps.at(-1)!.reason}`);
    const arrival = { state: stateId(state), from: stateId(from), wayBack: null, ...finding };
    // Whatever lies beyond a faulty state would show its fault again.
    if (this.#record(state, arrival) && !(await this.#goOnFrom(state))) return false;
    const back = await this.#goBack(runner, from);
    this.#record(state, { ...arrival, ...back, reasons: [...arrival.reasons, ...back.reasons] });
    return back.wayBack === 'works';
  }

  async #goBack(runner: PlanRunner, to: State): Promise<Pick<Visit, 'wayBack' | 'reasons'>> {
    const failure = await whyFails(runner.rollBack());
    if (failure !== null) return { wayBack: 'fails', reasons: [failure] };
    const harm = await this.#probe.findHarm(this.#expectedIn(to));
    if (harm === null) return { wayBack: 'works', reasons: [] };
    return { wayBack: harm.observed === 'loses data' ? 'loses data' : 'fails', reasons: harm.reasons };
  }

  /** Returns whether the visit is as expected. */
  #record(state: State, visit: Visit): boolean {
    const { observed, wayBack, reasons } = visit;
    const expected = this.#expectedIn(state);
    const seen = wayBack === null ? observed : `${observed}; the way back ${wayBack}`;
    const text = [`${this.#textOf(state)}: ${seen}.`, ...reasons].join(' ');
    this.#visited.add(visit.state);
    this.#steps.observe(visitObservation, JSON.stringify(visit), text);
    if (isAsExpected(visit, expected)) return true;
    this.#surprises.set(visit.state, text);
    return false;
  }

  #expectedIn(state: State): StateOutcome {
    return expectedOutcome(serversIn(this.#walk, state));
  }

  #textOf(state: State): string {
    return `[${stateText(describeParts(this.#walk, state))}]`;
  }
}
