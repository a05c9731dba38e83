// The fixed part of `campaign --simulated --fail-on new`: the grid, and then the gate's scenarios, each on both builds.
import path from 'node:path';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { counted } from '../../../base/text/units.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { runFolderOf } from '../../conformance/finish.ts';
import type { Shard } from '../../report/types.ts';
import type { Commands } from '../simulated/evidence.ts';
import { Runner, type SimulatedSetup } from '../simulated/runner.ts';
import { CellRuns } from './cell-runs.ts';
import { changedClasses, loadedAmong, loggingClasses } from './changed-classes.ts';
import { type Builds, compareBuilds } from './compare.ts';
import { differenceLines, findingLines, type ShownBuild } from './finding.ts';
import { gridCells } from './grid.ts';
import { RunCache } from './run-cache.ts';
import { type RequestedBuild, type ScenarioOptions, ScenarioRuns } from './scenario-runs.ts';
import type { GateResult, PartResult } from './summary.ts';
import { ruledOutIssues } from '../../../lab/targets/build-issues.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';

export interface GatedBuild {
  readonly setup: SimulatedSetup;
  readonly requested: RequestedBuild;
}

interface GateOptions extends Omit<ScenarioOptions, 'build' | 'cache' | 'ruledOut'> {
  readonly builds: Builds<GatedBuild>;
  readonly shard: Shard | null;
  readonly commands: Commands;
  /** No new case begins after it. Suspects are still decided, because they have shown a symptom. */
  readonly stop: AbortSignal;
}

/** The greatest probability of a false alarm in each of the grid, the scenarios and the random search, over all shards. */
export function levelOf(shard: Shard | null): number {
  return 0.01 / (shard?.of ?? 1);
}

export async function runGate(options: GateOptions): Promise<GateResult> {
  const { build, baseline } = options.builds;
  const changed = changedClasses(build.setup.build, baseline.setup.build);
  const ruledOut = [build, baseline].flatMap(({ requested }) =>
    ruledOutIssues([parseTargets(requested.target).new], requested),
  );
  const caches = {
    build: await cacheOf(build, [ruledOut, changed]),
    baseline: await cacheOf(baseline, [ruledOut, []]),
  };
  const grid = await runGrid(options, caches, changed);
  const loaded = new Set(grid.cases.flatMap((name) => caches.build.get(name, 0)?.loaded ?? []));
  const runs = both(
    (side) => new ScenarioRuns({ ...options, ruledOut, build: options.builds[side].requested, cache: caches[side] }),
  );
  const ofBaseline = await runs.baseline.ids();
  const ids = (await runs.build.ids()).filter((id) => ofBaseline.includes(id));
  const stop = grid.finding.length > 0 ? AbortSignal.abort() : options.stop;
  // A conformance run takes long to start, so its slices are larger.
  const scenarios = await comparePart(ids, runs, 25 * options.workers, { ...options, stop });
  return {
    baseline: baseline.requested.target,
    grid,
    scenarios,
    unusedClasses: changed.filter((name) => !loaded.has(name)),
  };
}

async function runGrid(
  options: GateOptions,
  caches: Builds<RunCache>,
  changed: readonly string[],
): Promise<PartResult> {
  const { builds, workers, commands, screen } = options;
  await using classLogs = await temporaryFolder();
  await using resources = new AsyncDisposableStack();
  const cells = gridCells();
  let count = 0;
  const runs = both((side) => {
    const [{ setup }, logsClasses] = [builds[side], side === 'build' && changed.length > 0];
    const build = logsClasses ? loggingClasses(setup.build, classLogs.path) : setup.build;
    return new CellRuns({
      cells,
      commands,
      cache: caches[side],
      runners: Array.from({ length: workers }, () => resources.use(new Runner({ ...setup, build }))),
      loadedClasses: logsClasses ? () => loadedAmong(changed, classLogs.path) : undefined,
      onRun: (name) => screen.status(`${counted(++count, 'run')} of the grid`, [name]),
    });
  });
  return await comparePart([...cells.keys()], runs, 8 * workers, options);
}

/** @param slice the builds take turns after this many cases, so that a time limit leaves both with the same ones */
async function comparePart(
  all: readonly string[],
  runs: Builds<ShownBuild>,
  slice: number,
  options: GateOptions,
): Promise<PartResult> {
  const { shard, stop, campaign } = options;
  const cases = all.filter((_, i) => shard === null || i % shard.of === shard.index - 1);
  const done: string[] = [];
  for (let from = 0; from < cases.length && !stop.aborted; from += slice) {
    const some = cases.slice(from, from + slice);
    await runs.build.observe(some, [0], stop);
    done.push(...some.filter((name) => runs.build.observed(name, 0) !== undefined));
    await runs.baseline.observe(done, [0]);
  }
  const { worse, undecided, suspects } = await compareBuilds(done, runs, levelOf(shard));
  const reasonOf = (name: string) =>
    runs.build.observed(name, 0)!.untested ?? runs.baseline.observed(name, 0)!.untested;
  return {
    cases,
    compared: done.filter((name) => reasonOf(name) === undefined),
    untested: done.flatMap((name) => (reasonOf(name) === undefined ? [] : { name, reason: reasonOf(name)! })),
    suspects,
    undecided: undecided.flatMap(differenceLines),
    finding:
      worse.length === 0 ? [] : await findingLines(worse, runs.build, path.join(runFolderOf(campaign), 'violation-0')),
  };
}

function cacheOf({ setup: { build, issues } }: GatedBuild, conditions: unknown): Promise<RunCache> {
  return RunCache.open([build.digest, issues.map(({ id }) => id), conditions]);
}

function both<One>(create: (side: keyof Builds) => One): Builds<One> {
  return { build: create('build'), baseline: create('baseline') };
}
