import type { SimulationRunner } from '../simulated/runner.ts';
import type { ObservedBuild } from './compare.ts';
import type { RunCache } from './run-cache.ts';
import type { ShownRun } from './shown-run.ts';
import type { RunObservation } from './symptoms.ts';

/** One test of the gate: a cell or a scenario. The attempt number determines the seed of a run. */
export interface GateCase {
  run(runner: SimulationRunner, attempt: number): Promise<RunObservation>;
  /**
   * Repeats a run, and writes its logs and history to `folder`. If the simulator itself fails, returns the error text
   * instead.
   */
  show(runner: SimulationRunner, attempt: number, folder: string): Promise<ShownRun | string>;
  /**
   * Returns the command that replays a run.
   * @param folder where to write any file that the command needs
   */
  replay(attempt: number, folder: string): string;
}

interface BuildOptions {
  readonly cases: ReadonlyMap<string, GateCase>;
  readonly runners: readonly SimulationRunner[];
  readonly cache: RunCache;
  readonly onRun?: (name: string) => void;
}

/** The runs of cases on one build. Concurrent callers share its runners, and no attempt runs twice. */
export class BuildRuns implements ObservedBuild {
  readonly #options: BuildOptions;
  readonly #idle: SimulationRunner[];
  readonly #waiting: ((runner: SimulationRunner) => void)[] = [];
  readonly #pending = new Map<string, Promise<void>>();
  /**
   * The runs that callers have requested, by attempt and case name. The cache can also contain runs of other shards.
   */
  readonly #requested = new Map<string, { readonly name: string; readonly attempt: number }>();
  readonly #broken = new AbortController();

  constructor(options: BuildOptions) {
    this.#options = options;
    this.#idle = [...options.runners];
  }

  /** The number of requested runs that the cache keeps. It keeps no run that ended with an error. */
  get cachedCount(): number {
    return this.#runs().filter(({ run }) => !run.hasError).length;
  }

  /** The observation from attempt 0 of each requested case. */
  get firstRuns(): RunObservation[] {
    return this.#runs()
      .filter(({ attempt }) => attempt === 0)
      .map(({ run }) => run);
  }

  /** The requested runs that lost messages. */
  get lossyRuns() {
    return this.#runs().filter(({ run }) => run.lost !== undefined);
  }

  observed(name: string, attempt: number): RunObservation | undefined {
    return this.#options.cache.get(name, attempt);
  }

  async observe(names: readonly string[], attempts: readonly number[], stop?: AbortSignal): Promise<void> {
    const observeOne = async (name: string, attempt: number) => {
      const key = `${attempt} ${name}`;
      this.#requested.set(key, { name, attempt });
      if (this.observed(name, attempt) === undefined && !this.#pending.has(key))
        this.#pending.set(
          key,
          this.#run(name, attempt, stop).finally(() => this.#pending.delete(key)),
        );
      await this.#pending.get(key);
    };
    await Promise.all(attempts.flatMap((attempt) => names.map((name) => observeOne(name, attempt))));
  }

  show(name: string, attempt: number, folder: string): Promise<ShownRun | string> {
    return this.#withRunner((runner) => this.#options.cases.get(name)!.show(runner, attempt, folder));
  }

  replayOf(name: string, attempt: number, folder: string): string {
    return this.#options.cases.get(name)!.replay(attempt, folder);
  }

  #runs() {
    return [...this.#requested.values()].flatMap(({ name, attempt }) => {
      const run = this.observed(name, attempt);
      return run === undefined ? [] : { name, attempt, run };
    });
  }

  #run(name: string, attempt: number, stop?: AbortSignal): Promise<void> {
    const { cases, cache, onRun } = this.#options;
    return this.#withRunner(async (runner) => {
      if (stop?.aborted) return;
      cache.set(name, attempt, await cases.get(name)!.run(runner, attempt));
      onRun?.(name);
    });
  }

  /**
   * Calls `work` with a runner as soon as one is idle. An error in the lab also fails all waiting callers, because the
   * runner's thread has ended.
   */
  async #withRunner<Result>(work: (runner: SimulationRunner) => Promise<Result>): Promise<Result> {
    const runner =
      this.#idle.pop() ?? (await new Promise<SimulationRunner>((resolve) => void this.#waiting.push(resolve)));
    try {
      this.#broken.signal.throwIfAborted();
      return await work(runner);
    } catch (thrown) {
      this.#broken.abort(thrown);
      throw thrown;
    } finally {
      if (this.#waiting.length > 0) this.#waiting.shift()!(runner);
      else this.#idle.push(runner);
    }
  }
}
