import type { Commands } from '../simulated/evidence.ts';
import type { JudgedRun, Runner } from '../simulated/runner.ts';
import { playedPart } from '../simulated/simulate.ts';
import { BuildRuns } from './build-runs.ts';
import { cellCase } from './cell-case.ts';
import { type Builds, compareBuilds, type Comparison } from './compare.ts';
import { loneLossLines, observeCounterparts } from './lone-losses.ts';
import { seedOf } from './grid.ts';
import { RunCache } from './run-cache.ts';
import { isFarWorse, observationOfRun } from './symptoms.ts';

interface ScheduleComparison extends Comparison {
  readonly untested?: string;
  /** The lines of `loneLossLines`. */
  readonly losses: readonly string[];
}

/** Compares a schedule of the random search, up to the action at which it ended, like a cell of the grid. */
export async function compareSchedule(
  judged: JudgedRun,
  runners: Builds<Runner>,
  commands: Commands,
  { level, folder }: { readonly level: number; readonly folder: string },
): Promise<ScheduleComparison> {
  const schedule = playedPart(judged.run!);
  const name = `seed ${schedule.seed}`;
  const scheduleFor = (attempt: number) => (attempt === 0 ? schedule : { ...schedule, seed: seedOf(name, attempt) });
  const cases = new Map([[name, cellCase(name, { scheduleFor }, commands)]]);
  const cache = new RunCache();
  cache.set(name, 0, observationOfRun(judged));
  const baseline = new BuildRuns({ cases, runners: [runners.baseline], cache: new RunCache() });
  const builds = { build: new BuildRuns({ cases, runners: [runners.build], cache }), baseline };
  await builds.build.observe([name], [0]);
  await baseline.observe([name], [0]);
  const { untested, symptoms } = baseline.observed(name, 0)!;
  // Most random schedules meet a known issue on both builds. Their runs are not cached, so a new schedule is a better
  // use of the time.
  const looksWorse = Object.entries(cache.get(name, 0)!.symptoms).some(([symptom, count]) =>
    isFarWorse(symptom, [{ build: [count], baseline: [symptoms[symptom] ?? 0] }]),
  );
  const comparison =
    untested === undefined && looksWorse
      ? await compareBuilds([name], builds, level)
      : { worse: [], undecided: [], suspects: 0 };
  await observeCounterparts(builds);
  return { ...comparison, untested, losses: loneLossLines(builds, folder) };
}
