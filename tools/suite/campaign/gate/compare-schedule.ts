import type { ReproductionCommands } from '../simulated/evidence.ts';
import type { JudgedRun, SimulationRunner } from '../simulated/runner.ts';
import { scheduleUpToFailure } from '../simulated/simulate.ts';
import { BuildRuns } from './build-runs.ts';
import { gateCaseForCell } from './cell-case.ts';
import { type BuildAndBaseline, compareBuilds, type BuildComparison } from './compare.ts';
import { buildOnlyLossLines, countLoneLosses, type LoneLossCounts, runLossyAttemptsOnBaseline } from './lone-losses.ts';
import { seedOfAttempt } from './grid.ts';
import { RunCache } from './run-cache.ts';
import { isFarWorse, observationOfRun } from './symptoms.ts';

interface ScheduleComparison extends BuildComparison {
  readonly untested?: string;
  /** Descriptions of the runs in which only the tested build lost messages, from `buildOnlyLossLines`. */
  readonly losses: readonly string[];
  readonly loneLosses?: LoneLossCounts;
}

/**
 * Compares the two builds on one schedule from the random search, in the same way as on a cell of the grid. The
 * schedule is cut off after the last action that its run reached.
 */
export async function compareSchedule(
  judged: JudgedRun,
  runners: BuildAndBaseline<SimulationRunner>,
  commands: ReproductionCommands,
  { level, folder }: { readonly level: number; readonly folder: string },
): Promise<ScheduleComparison> {
  const schedule = scheduleUpToFailure(judged.run!);
  const name = `seed ${schedule.seed}`;
  const scheduleFor = (attempt: number) =>
    attempt === 0 ? schedule : { ...schedule, seed: seedOfAttempt(name, attempt) };
  const cases = new Map([[name, gateCaseForCell(name, { scheduleFor }, commands)]]);
  const cache = new RunCache();
  cache.set(name, 0, observationOfRun(judged));
  const baseline = new BuildRuns({ cases, runners: [runners.baseline], cache: new RunCache() });
  const builds = { build: new BuildRuns({ cases, runners: [runners.build], cache }), baseline };
  await builds.build.observe([name], [0]);
  await baseline.observe([name], [0]);
  const { untested, symptoms } = baseline.observed(name, 0)!;
  // Start the full comparison only if the build's first run looks far worse. Most random schedules hit a known issue on
  // both builds, and their runs are not cached, so the time is better spent on a new schedule.
  const looksWorse = Object.entries(cache.get(name, 0)!.symptoms).some(([symptom, count]) =>
    isFarWorse(symptom, [{ build: [count], baseline: [symptoms[symptom] ?? 0] }]),
  );
  const comparison =
    untested === undefined && looksWorse
      ? await compareBuilds([name], builds, level)
      : { worse: [], undecided: [], suspects: 0 };
  await runLossyAttemptsOnBaseline(builds);
  return { ...comparison, untested, losses: buildOnlyLossLines(builds, folder), loneLosses: countLoneLosses(builds) };
}
