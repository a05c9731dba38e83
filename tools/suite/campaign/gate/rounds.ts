// Runs the cases that a change can affect in rounds, starting with those most likely to be affected, and compares the
// builds after each round.
import type { BuildChanges } from './changes.ts';
import {
  type BuildAndBaseline,
  compareBuilds,
  type OpenSuspect,
  screeningAttempts,
  type BuildComparison,
  type SymptomDifference,
} from './compare.ts';

/**
 * The number of cases that have run after each round. The first rounds are short, so that a plain regression ends the
 * run early.
 */
const roundEnds = [6, 16, 40, 80, 130, Infinity];

interface RoundOptions {
  readonly changes: BuildChanges;
  /** Returns true for a cell of the grid, and false for a scenario. */
  readonly isCell: (name: string) => boolean;
  /** The maximum probability of a false alarm. */
  readonly level: number;
  readonly workers: number;
  /**
   * Once this signal is aborted, no new case starts. Existing suspects are still tested to the end, because they have
   * already shown a symptom.
   */
  readonly stop: AbortSignal;
}

/** Compares the builds round by round. The public fields hold the result so far, even after `run` has thrown. */
export class ComparisonRounds {
  /** The cases that have run on both builds, in the rounds that have ended. */
  done: readonly string[] = [];
  last: BuildComparison = { worse: [], undecided: [], suspects: 0 };
  /**
   * The undecided differences of all rounds, by symptom. They are kept because a later round can dilute a pooled
   * difference with further cases.
   */
  readonly undecided = new Map<string, SymptomDifference>();
  readonly #cases: readonly string[];
  readonly #builds: BuildAndBaseline;
  readonly #options: RoundOptions;

  constructor(cases: readonly string[], builds: BuildAndBaseline, options: RoundOptions) {
    this.#cases = cases;
    this.#builds = builds;
    this.#options = options;
  }

  /** The cases that need not run on the build, because their result cannot differ from the baseline's. */
  get leftOut(): string[] {
    return this.#baselineRuns()
      .filter((run) => !this.#options.changes.canAffect(run))
      .map(({ name }) => name);
  }

  async run(): Promise<void> {
    const { build, baseline } = this.#builds;
    const { level, workers, stop } = this.#options;
    const open: OpenSuspect[] = [];
    for (const end of roundEnds) {
      // Run only this round's share of the cases on the baseline, so that filling an empty cache does not delay the
      // first comparison.
      await baseline.observe(this.#cases.slice(0, end), [0], stop);
      const waiting = this.#waiting();
      const next = waiting.slice(0, end - this.done.length);
      await build.observe(next, [0], stop);
      const ran = next.filter((name) => build.observed(name, 0) !== undefined);
      const soFar = [...this.done, ...ran];
      const usual = this.#baselineRuns();
      const isWhole = ran.length === waiting.length && usual.length === this.#cases.length;
      const isLast = isWhole || stop.aborted;
      this.last = await compareBuilds(soFar, this.#builds, level, {
        width: workers,
        rounds: roundEnds.length,
        isWhole,
        usual,
        open,
        postponesWeak: !isLast,
      });
      for (const difference of this.last.undecided) this.undecided.set(difference.symptom, difference);
      this.done = soFar;
      if (isLast || this.last.worse.length > 0) return;
    }
  }

  /** Runs the baseline's screening attempts in advance, so that later comparisons find them in the cache. */
  async cacheScreeningRuns(): Promise<void> {
    const supported = this.#baselineRuns().flatMap(({ name, isUnsupported }) => (isUnsupported ? [] : name));
    await this.#builds.baseline.observe(supported, screeningAttempts, this.#options.stop);
  }

  /**
   * Returns the cases that have yet to run on the build, in their order. Cells and scenarios are ranked separately and
   * then alternate: cells have more traffic, so in one ranking they would nearly all precede the scenarios.
   */
  #waiting(): string[] {
    const { changes, isCell } = this.#options;
    const byKind = Map.groupBy(this.#baselineRuns(), ({ name }) => isCell(name));
    const waiting = [...byKind.values()].flatMap((runs) =>
      changes
        .ranked(runs)
        .filter((run) => !this.done.includes(run.name) && changes.canAffect(run))
        .map(({ name, isUnsupported }, rank) => ({ name, rank: isUnsupported ? this.#cases.length : rank })),
    );
    return waiting.sort((a, b) => a.rank - b.rank).map(({ name }) => name);
  }

  #baselineRuns() {
    return this.#cases.flatMap((name) => {
      const run = this.#builds.baseline.observed(name, 0);
      return run === undefined ? [] : { ...run, name };
    });
  }
}
