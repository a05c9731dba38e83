// Runs the cases that a change can affect, the likeliest first, and compares the builds after each round.
import type { Changes } from './changes.ts';
import { type Builds, compareBuilds, type Comparison, type Difference } from './compare.ts';

/**
 * The number of cases that have run after each round. The first rounds are short, so that a plain regression ends the
 * run early.
 */
const roundEnds = [6, 16, 40, 80, 130, Infinity];

interface RoundOptions {
  readonly changes: Changes;
  /** The greatest probability of a false alarm. */
  readonly level: number;
  readonly workers: number;
  /** No new case begins after it. Suspects are still decided, because they have shown a symptom. */
  readonly stop: AbortSignal;
}

/** Its fields hold the result so far, even after an error. */
export class Rounds {
  /** The cases that ran on both builds, and whose suspects were decided. */
  done: readonly string[] = [];
  last: Comparison = { worse: [], undecided: [], suspects: 0 };
  /** By symptom. A later round can dilute an undecided pool with further cases. */
  readonly undecided = new Map<string, Difference>();
  readonly #cases: readonly string[];
  readonly #builds: Builds;
  readonly #options: RoundOptions;

  constructor(cases: readonly string[], builds: Builds, options: RoundOptions) {
    this.#cases = cases;
    this.#builds = builds;
    this.#options = options;
  }

  /** The cases that need not run on the build, because they cannot differ. */
  get leftOut(): string[] {
    return this.#baselineRuns()
      .filter((run) => !this.#options.changes.canAffect(run))
      .map(({ name }) => name);
  }

  async run(): Promise<void> {
    const { build, baseline } = this.#builds;
    const { level, workers, stop } = this.#options;
    for (const end of roundEnds) {
      // An empty cache fills round by round, so that it does not delay the first comparison.
      await baseline.observe(this.#cases.slice(0, end), [0], stop);
      const waiting = this.#waiting();
      const next = waiting.slice(0, end - this.done.length);
      await build.observe(next, [0], stop);
      const ran = next.filter((name) => build.observed(name, 0) !== undefined);
      const soFar = [...this.done, ...ran];
      const usual = this.#baselineRuns();
      const isWhole = ran.length === waiting.length && usual.length === this.#cases.length;
      this.last = await compareBuilds(soFar, this.#builds, level, {
        width: workers,
        rounds: roundEnds.length,
        isWhole,
        usual,
      });
      for (const difference of this.last.undecided) this.undecided.set(difference.symptom, difference);
      this.done = soFar;
      if (isWhole || this.last.worse.length > 0 || stop.aborted) return;
    }
  }

  #waiting(): string[] {
    const { changes } = this.#options;
    const ranked = changes.ranked(this.#baselineRuns());
    const open = ranked.filter((run) => !this.done.includes(run.name) && changes.canAffect(run));
    return open
      .sort((a, b) => Number(a.isUnsupported ?? false) - Number(b.isUnsupported ?? false))
      .map(({ name }) => name);
  }

  #baselineRuns() {
    return this.#cases.flatMap((name) => {
      const run = this.#builds.baseline.observed(name, 0);
      return run === undefined ? [] : { ...run, name };
    });
  }
}
