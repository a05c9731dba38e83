import pMap from 'p-map';
import { type Commands, writeEvidence } from '../simulated/evidence.ts';
import type { Runner } from '../simulated/runner.ts';
import { scenarioOf } from '../schedule.ts';
import type { ShownBuild } from './finding.ts';
import type { Cell } from './grid.ts';
import type { CachedRun, RunCache } from './run-cache.ts';
import { observationOfRun } from './symptoms.ts';

interface CellOptions {
  readonly cells: ReadonlyMap<string, Cell>;
  readonly runners: readonly Runner[];
  readonly cache: RunCache;
  readonly commands: Commands;
  readonly loadedClasses?: () => readonly string[];
  readonly onRun?: (name: string) => void;
}

/** The runs of cells on one build. */
export class CellRuns implements ShownBuild {
  readonly #options: CellOptions;

  constructor(options: CellOptions) {
    this.#options = options;
  }

  observed(name: string, attempt: number): CachedRun | undefined {
    return this.#options.cache.get(name, attempt);
  }

  async observe(names: readonly string[], attempts: readonly number[], stop?: AbortSignal): Promise<void> {
    const { cells, runners, cache, loadedClasses, onRun } = this.#options;
    const idle = [...runners];
    const runOne = async ([name, attempt]: readonly [string, number]) => {
      if (stop?.aborted || this.observed(name, attempt) !== undefined) return;
      const [cell, runner] = [cells.get(name)!, idle.pop()!];
      const judged = await runner.run(cell.scheduleFor(attempt));
      const observation = observationOfRun(judged, judged.run && cell.missedBy?.(judged.run));
      cache.set(name, attempt, { ...observation, loaded: loadedClasses?.() }, judged.run !== undefined);
      idle.push(runner);
      onRun?.(name);
    };
    const all = attempts.flatMap((attempt) => names.map((name) => [name, attempt] as const));
    await pMap(all, runOne, { concurrency: runners.length });
  }

  async show(name: string, attempt: number, folder: string): Promise<string[]> {
    const { cells, runners, commands } = this.#options;
    const schedule = cells.get(name)!.scheduleFor(attempt);
    const { run, error } = await runners[0]!.run(schedule);
    const gherkin = scenarioOf(schedule, name).split('\n').slice(1);
    if (run === undefined) return [...gherkin, `With seed ${schedule.seed}: ${error}`];
    return [...gherkin, ...writeEvidence(folder, run, commands)];
  }
}
