import type { SimulatorBuild } from '../../../lab/simulation/build.ts';
import { Simulator, SimulatorError } from '../../../lab/simulation/simulator.ts';
import type { SimulatedIssue } from '../../../model/known-issues/simulated-issues.ts';
import { type SimulatedRun, simulate } from './simulate.ts';
import { type SimulatedVerdict, verdictOf } from './verdict.ts';
import type { SimulatedSchedule } from './vocabulary.ts';

export interface SimulatedSetup {
  readonly build: SimulatorBuild;
  /** Those that explain failures. */
  readonly issues: readonly SimulatedIssue[];
  /** The release's other issues, which the build should not have. A finding names those that it resembles. */
  readonly ruledOut?: readonly SimulatedIssue[];
  /** No run begins after it. One in progress finishes, because it may have seen a violation already. */
  readonly stop: AbortSignal;
  /** The part of `stop` that comes from a signal, which ends a run at once. */
  readonly interrupted?: AbortSignal;
}

export interface JudgedRun extends SimulatedVerdict {
  /** Absent after an error of the simulator. */
  readonly run?: SimulatedRun;
}

/** Runs and judges one schedule at a time, and replaces its simulator after an error. */
export class Runner implements AsyncDisposable {
  readonly #setup: SimulatedSetup;
  #simulator: Simulator | undefined;

  constructor(setup: SimulatedSetup) {
    this.#setup = setup;
  }

  /** Throws the reason of `stop`. */
  async run(schedule: SimulatedSchedule, { needsLogs = false } = {}): Promise<JudgedRun> {
    const { build, issues, ruledOut, stop, interrupted } = this.#setup;
    stop.throwIfAborted();
    this.#simulator ??= await Simulator.start(build);
    try {
      const run = await simulate(this.#simulator, schedule, { stop: interrupted, needsLogs });
      return { ...verdictOf(run, issues, ruledOut), run };
    } catch (thrown) {
      await this[Symbol.asyncDispose]();
      if (interrupted?.aborted) stop.throwIfAborted();
      if (!(thrown instanceof SimulatorError)) throw thrown;
      return { verdict: 'inconclusive', cause: null, error: thrown.message };
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#simulator?.[Symbol.asyncDispose]();
    this.#simulator = undefined;
  }
}
