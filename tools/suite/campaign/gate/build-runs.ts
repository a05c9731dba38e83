import type { Runner } from '../simulated/runner.ts';
import type { ObservedBuild } from './compare.ts';
import type { CachedRun, RunCache } from './run-cache.ts';
import type { Observation } from './symptoms.ts';

/** A cell or a scenario. The number of an attempt decides its seed. */
export interface Case {
  run(runner: Runner, attempt: number): Promise<Observation>;
  /** The Gherkin of a run, and the commands that repeat it. @param folder receives the logs and history of a cell */
  show(runner: Runner, attempt: number, folder: string): Promise<string[]>;
}

interface BuildOptions {
  readonly cases: ReadonlyMap<string, Case>;
  readonly runners: readonly Runner[];
  readonly cache: RunCache;
  readonly loadedClasses?: () => readonly string[];
  readonly onRun?: (name: string) => void;
}

/** The runs of cases on one build. Concurrent callers share its runners, and no attempt runs twice. */
export class BuildRuns implements ObservedBuild {
  readonly #options: BuildOptions;
  readonly #idle: Runner[];
  readonly #waiting: ((runner: Runner) => void)[] = [];
  readonly #pending = new Map<string, Promise<void>>();
  readonly #broken = new AbortController();

  constructor(options: BuildOptions) {
    [this.#options, this.#idle] = [options, [...options.runners]];
  }

  observed(name: string, attempt: number): CachedRun | undefined {
    return this.#options.cache.get(name, attempt);
  }

  async observe(names: readonly string[], attempts: readonly number[], stop?: AbortSignal): Promise<void> {
    const observeOne = async (name: string, attempt: number) => {
      const key = `${attempt} ${name}`;
      if (this.observed(name, attempt) === undefined && !this.#pending.has(key))
        this.#pending.set(
          key,
          this.#run(name, attempt, stop).finally(() => this.#pending.delete(key)),
        );
      await this.#pending.get(key);
    };
    await Promise.all(attempts.flatMap((attempt) => names.map((name) => observeOne(name, attempt))));
  }

  show(name: string, attempt: number, folder: string): Promise<string[]> {
    return this.#withRunner((runner) => this.#options.cases.get(name)!.show(runner, attempt, folder));
  }

  #run(name: string, attempt: number, stop?: AbortSignal): Promise<void> {
    const { cases, cache, loadedClasses, onRun } = this.#options;
    return this.#withRunner(async (runner) => {
      if (stop?.aborted) return;
      const result = await cases.get(name)!.run(runner, attempt);
      cache.set(name, attempt, { ...result, loaded: loadedClasses?.() });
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
