import { once } from 'node:events';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { moduleExtension } from '../../../base/paths/project-root.ts';
import { fullDiskText } from '../../../base/system-errors.ts';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import type { RunTrace } from '../../../lab/host/simulated/inventory.ts';
import type { SimulatedIssue } from '../../../model/known-issues/simulated-issues.ts';
import type { SimulatedRun } from './simulate.ts';
import { type SimulatedVerdict, verdictOf } from './verdict.ts';
import type { SimulatedSchedule } from './vocabulary.ts';
import type { ScenarioOrder, ScenarioRun } from './simulate-scenario.ts';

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
  /** Absent after an error of the simulator, and on a full disk. */
  readonly run?: SimulatedRun;
  readonly trace?: RunTrace;
}

type Traced<Result> = Result & { readonly trace: RunTrace };

/**
 * Runs and judges one schedule at a time, and replaces its simulator after an error. A simulation needs a thread of its
 * own, whose clock it replaces.
 */
export class Runner implements AsyncDisposable {
  readonly #setup: SimulatedSetup;
  #thread: { readonly worker: Worker; readonly exited: Promise<unknown> } | undefined;
  /** Aborted by disposal, and by an error of the thread, even between two runs. */
  readonly #ended = new AbortController();

  constructor(setup: SimulatedSetup) {
    this.#setup = setup;
  }

  /** Throws the reason of `stop`. */
  async run(schedule: SimulatedSchedule): Promise<JudgedRun> {
    const run = await this.#ask<SimulatedRun>(schedule);
    const fullDisk = fullDiskText();
    if (fullDisk !== null) return { verdict: 'inconclusive', cause: null, error: fullDisk };
    if (typeof run === 'string') return { verdict: 'inconclusive', cause: null, error: run };
    return { ...verdictOf(run, this.#setup.issues, this.#setup.ruledOut), run, trace: run.trace };
  }

  /** Returns a text after an error of the simulator. Throws the reason of `stop`. */
  runScenario(order: ScenarioOrder): Promise<Traced<ScenarioRun> | string> {
    return this.#ask<ScenarioRun>(order);
  }

  async #ask<Result>(order: SimulatedSchedule | ScenarioOrder): Promise<Traced<Result> | string> {
    const { build, stop, interrupted } = this.#setup;
    stop.throwIfAborted();
    this.#ended.signal.throwIfAborted();
    this.#thread ??= startThread(build, (error) => this.#ended.abort(error));
    const { worker } = this.#thread;
    worker.postMessage(order, []);
    const [result] = (await once(worker, 'message', { signal: interrupted }).catch((thrown: unknown) => {
      if (interrupted?.aborted) stop.throwIfAborted();
      throw thrown;
    })) as [Traced<Result> | string];
    if (typeof result === 'string') await this.#stopThread();
    return result;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#ended.abort();
    await this.#stopThread();
  }

  async #stopThread(): Promise<void> {
    this.#thread?.worker.postMessage(null, []);
    await this.#thread?.exited;
    this.#thread = undefined;
  }
}

function startThread(workerData: SimulatorBuild, onError: (error: Error) => void) {
  const program = path.join(import.meta.dirname, `runner-program${moduleExtension}`);
  const worker = new Worker(program, {
    workerData,
    resourceLimits: { maxYoungGenerationSizeMb: 192 },
    execArgv: ['--disable-warning=ExperimentalWarning'],
  });
  worker.on('error', onError);
  return { worker, exited: new Promise((resolve) => worker.once('exit', resolve)) };
}
