import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { fullDiskText } from '../../../base/system-errors.ts';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import type { SimulationRunTrace } from '../../../lab/host/simulated/inventory.ts';
import type { SimulatedIssue } from '../../../model/known-issues/simulated-issues.ts';
import type { SimulatedRun } from './simulate.ts';
import { type SimulatedVerdict, judgeSimulatedRun } from './verdict.ts';
import type { SimulatedSchedule } from './vocabulary.ts';
import type { SimulatedScenarioRequest, ScenarioRun } from './simulate-scenario.ts';
import { entryPointOptions, fileOf } from '../../../base/paths/entry-points.ts';

export interface SimulatedSetup {
  readonly build: SimulatorBuild;
  /** The known issues that may be used to explain failures. */
  readonly issues: readonly SimulatedIssue[];
  /** The release's other issues, which the build should not have. A finding names those that it resembles. */
  readonly ruledOut?: readonly SimulatedIssue[];
  /**
   * Once this signal is aborted, no new run starts. A run in progress finishes, because it may already have seen a
   * violation.
   */
  readonly stop: AbortSignal;
  /** Aborted when `stop` is caused by an operating system signal. This ends a run in progress immediately. */
  readonly interrupted?: AbortSignal;
}

export interface JudgedRun extends SimulatedVerdict {
  /** The run itself. Absent if the simulator failed or the disk is full. */
  readonly run?: SimulatedRun;
  readonly trace?: SimulationRunTrace;
}

type Traced<Result> = Result & { readonly trace: SimulationRunTrace };

/**
 * Runs and judges one schedule at a time, and replaces its simulator after an error. It uses a worker thread, because a
 * simulation replaces the clock of the thread that it runs in.
 */
export class SimulationRunner implements AsyncDisposable {
  readonly #setup: SimulatedSetup;
  #thread: { readonly worker: Worker; readonly exited: Promise<unknown> } | undefined;
  /** Aborted when the runner is disposed, or when its thread has an error, even between two runs. */
  readonly #ended = new AbortController();

  constructor(setup: SimulatedSetup) {
    this.#setup = setup;
  }

  /** Runs and judges a schedule. If `stop` has been aborted, throws its reason. */
  async run(schedule: SimulatedSchedule): Promise<JudgedRun> {
    const run = await this.#ask<SimulatedRun>(schedule);
    const fullDisk = fullDiskText();
    if (fullDisk !== null) return { verdict: 'inconclusive', cause: null, error: fullDisk };
    if (typeof run === 'string') return { verdict: 'inconclusive', cause: null, error: run };
    return { ...judgeSimulatedRun(run, this.#setup.issues, this.#setup.ruledOut), run, trace: run.trace };
  }

  /** Runs a scenario. If the simulator fails, returns the error text. If `stop` has been aborted, throws its reason. */
  runScenario(order: SimulatedScenarioRequest): Promise<Traced<ScenarioRun> | string> {
    return this.#ask<ScenarioRun>(order);
  }

  async #ask<Result>(order: SimulatedSchedule | SimulatedScenarioRequest): Promise<Traced<Result> | string> {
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
  const program = fileOf('tools/suite/campaign/simulated/runner-program.ts');
  const worker = new Worker(program, {
    workerData,
    resourceLimits: { maxYoungGenerationSizeMb: 192 },
    execArgv: [...entryPointOptions],
  });
  worker.on('error', onError);
  return { worker, exited: new Promise((resolve) => worker.once('exit', resolve)) };
}
