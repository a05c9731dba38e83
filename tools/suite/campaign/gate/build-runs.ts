import type { Runner } from '../simulated/runner.ts';
import type { ObservedBuild } from './compare.ts';
import type { RunCache } from './run-cache.ts';
import type { ShownRun } from './shown-run.ts';
import type { Observation } from './symptoms.ts';

/** A cell or a scenario. The number of an attempt decides its seed. */
export interface Case {
  run(runner: Runner, attempt: number): Promise<Observation>;
  /** Repeats a run, and leaves its logs and history in the folder. Returns a text after an error of the simulator. */
  show(runner: Runner, attempt: number, folder: string): Promise<ShownRun | string>;
  /** The command that replays a run. @param folder receives the file that it may need */
  replay(attempt: number, folder: string): string;
}

interface BuildOptions {
  readonly cases: ReadonlyMap<string, Case>;
  readonly runners: readonly Runner[];
  readonly cache: RunCache;
  readonly onRun?: (name: string) => void;
}

/** The runs of cases on one build. Concurrent callers share its runners, and no attempt runs twice. */
export class BuildRuns implements ObservedBuild {
  readonly #options: BuildOptions;
  readonly #idle: Runner[];
  readonly #waiting: ((runner: Runner) => void)[] = [];
  readonly #pending = new Map<string, Promise<void>>();
  /** By key. The cache can also have runs of other shards. */
  readonly #asked = new Map<string, { readonly name: string; readonly attempt: number }>();
  readonly #broken = new AbortController();

  constructor(options: BuildOptions) {
    this.#options = options;
    this.#idle = [...options.runners];
  }

  /** Attempt 0 of each case that was asked for. */
  get firstRuns(): Observation[] {
    return this.#runs()
      .filter(({ attempt }) => attempt === 0)
      .map(({ run }) => run);
  }

  /** Those that were asked for, and lost messages. */
  get lossyRuns() {
    return this.#runs().filter(({ run }) => run.lost !== undefined);
  }

  observed(name: string, attempt: number): Observation | undefined {
    return this.#options.cache.get(name, attempt);
  }

  async observe(names: readonly string[], attempts: readonly number[], stop?: AbortSignal): Promise<void> {
    const observeOne = async (name: string, attempt: number) => {
      const key = `${attempt} ${name}`;
      this.#asked.set(key, { name, attempt });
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
    return [...this.#asked.values()].flatMap(({ name, attempt }) => {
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

  /** An error of the lab fails those that wait too, because the runner's thread has ended. */
  async #withRunner<Result>(work: (runner: Runner) => Promise<Result>): Promise<Result> {
    const runner = this.#idle.pop() ?? (await new Promise<Runner>((resolve) => void this.#waiting.push(resolve)));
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
