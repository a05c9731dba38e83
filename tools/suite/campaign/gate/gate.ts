// The fixed part of `campaign --simulated --fail-on new`: the grid and the gate's scenarios, each on both builds.
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { countWithNoun } from '../../../base/text/units.ts';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { readInventory } from '../../../lab/host/simulated/inventory.ts';
import type { Shard } from '../../report/types.ts';
import type { ReproductionCommands } from '../simulated/evidence.ts';
import { SimulationRunner, type SimulatedSetup } from '../simulated/runner.ts';
import { BuildRuns } from './build-runs.ts';
import { gateCaseForCell } from './cell-case.ts';
import { BuildChanges } from './changes.ts';
import type { BuildAndBaseline } from './compare.ts';
import { differenceLines, findingLines } from './finding.ts';
import { gridCells, seedOfAttempt } from './grid.ts';
import { buildOnlyLossLines, countLoneLosses, lossFolder, runLossyAttemptsOnBaseline } from './lone-losses.ts';
import { ComparisonRounds } from './rounds.ts';
import { RunCache } from './run-cache.ts';
import { type RequestedBuild, type ScenarioCommand, scenarioCases } from './scenario-cases.ts';
import type { GateResult, GatePartResult } from './summary.ts';
import { isEqualRun } from './symptoms.ts';
import { ruledOutIssues } from '../../../lab/targets/build-issues.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { activeBytemanRules, setActiveBytemanRules } from '../../../lab/faults/rule-files.ts';
import type { Screen } from '../../conformance/output/screen.ts';
import { knownIssues, releaseMayHaveIssue } from '../../../model/known-issues/known-issue.ts';

export interface GatedBuild {
  readonly setup: SimulatedSetup;
  readonly requested: RequestedBuild;
}

interface GateOptions {
  readonly builds: BuildAndBaseline<GatedBuild>;
  /** The campaign's folder, to which the evidence is written. */
  readonly folder: string;
  /** If true, the cases run on the baseline to fill the cache, even if nothing has changed. */
  readonly fillsCache: boolean;
  readonly shard: Shard | null;
  readonly workers: number;
  readonly commands: ReproductionCommands;
  readonly command: ScenarioCommand;
  readonly screen: Screen;
  /**
   * Once this signal is aborted, no new case starts. Existing suspects are still tested to the end, because they have
   * already shown a symptom.
   */
  readonly stop: AbortSignal;
  readonly interrupted: AbortSignal;
}

/**
 * Returns one shard's significance level, which limits the probability of a false alarm over all shards to 1%. The
 * limit applies once to the fixed part and again to the random search.
 */
export function falseAlarmLevelPerShard(shard: Shard | null): number {
  return 0.01 / (shard?.of ?? 1);
}

export async function runGate(options: GateOptions): Promise<GateResult> {
  const { builds, shard, workers, screen, stop, interrupted } = options;
  const startedMs = Date.now();
  const changes = changesOf(builds);
  const fixes = provokedIssues(builds);
  await using resources = new AsyncDisposableStack();
  resources.adopt(activeBytemanRules(), setActiveBytemanRules);
  setActiveBytemanRules({ agent: null, files: {}, fixes });
  const cells = new Map(
    Array.from(gridCells(), ([name, cell]) => [name, gateCaseForCell(name, cell, options.commands)]),
  );
  const counts = { build: 0, baseline: 0 };
  const prepare = async (side: keyof typeof builds) => {
    const { setup, requested } = builds[side];
    const scenarios = await scenarioCases(requested, options.command);
    const runs = new BuildRuns({
      cases: new Map([...cells, ...scenarios]),
      cache: await RunCache.open([identityOf(setup.build), issueIdsOf(setup), fixes]),
      runners: Array.from({ length: workers }, () => resources.use(new SimulationRunner(setup))),
      onRun: (name) => {
        counts[side]++;
        screen.status(`${countWithNoun(counts.build, 'run')} of this build, and ${counts.baseline} of the baseline`, [
          name,
        ]);
      },
    });
    return { runs, ids: [...scenarios.keys()] };
  };
  const build = await prepare('build');
  const baseline = await prepare('baseline');
  const runs = { build: build.runs, baseline: baseline.runs };
  const ofShard = (all: readonly string[]) => all.filter((_, i) => shard === null || i % shard.of === shard.index - 1);
  const grid = ofShard([...cells.keys()]);
  const scenarios = ofShard(build.ids.filter((id) => baseline.ids.includes(id)));
  const mixed = [...grid, ...scenarios].sort((a, b) => seedOfAttempt(a, 0) - seedOfAttempt(b, 0));
  const rounds = new ComparisonRounds(mixed, runs, {
    changes,
    isCell: (name) => cells.has(name),
    level: falseAlarmLevelPerShard(shard),
    workers,
    stop,
  });
  const isSkipped = changes.isEmpty && !options.fillsCache;
  const verdict = isSkipped ? { finding: [], undecided: [] } : await verdictOf(rounds, runs, changes, options);
  const leftOut = isSkipped ? mixed : rounds.leftOut;
  return {
    ...verdict,
    baseline: builds.baseline.requested.target,
    grid: partOf(grid, { done: rounds.done, leftOut }, runs),
    scenarios: partOf(scenarios, { done: rounds.done, leftOut }, runs),
    suspects: rounds.last.suspects,
    losses: buildOnlyLossLines(runs, path.join(options.folder, lossFolder)),
    loneLosses: countLoneLosses(runs),
    isUnchanged: changes.isEmpty,
    ...(options.fillsCache && { cached: runs.baseline.cachedCount }),
    everywhere: changes.everywhere,
    unusedMethods: changes.unexecutedIn(runs.build.firstRuns),
    durationMs: Date.now() - startedMs,
    wasInterrupted: interrupted.aborted,
  };
}

function changesOf({
  build: { setup: build },
  baseline: { setup: baseline },
}: BuildAndBaseline<GatedBuild>): BuildChanges {
  const inputs: Record<string, (setup: SimulatedSetup) => unknown> = {
    'the release': (setup) => setup.build.release,
    'the places of the failpoints': (setup) => setup.build.failpoints,
    'the list of known issues': issueIdsOf,
  };
  const others = Object.entries(inputs).flatMap(([what, of]) =>
    isDeepStrictEqual(of(build), of(baseline)) ? [] : what,
  );
  return new BuildChanges(readInventory(build.build.inventory), readInventory(baseline.build.inventory), others);
}

const issueIdsOf = ({ issues }: SimulatedSetup) => issues.map(({ id }) => id);

/**
 * Returns values that identify a build in the cache. Unlike the bytes of its jars, they stay the same when a commit is
 * built again.
 */
function identityOf({ release, simulatorDigest, inventory }: SimulatorBuild): string[] {
  return [release, simulatorDigest, hash('sha256', readFileSync(inventory))];
}

/**
 * Returns the known issues whose triggers must not be avoided on either build. The final restarts normally avoid the
 * triggers of a build's known issues, but the baseline must face the same triggers as the build, and the build must
 * face the triggers of the issues that were patched.
 */
function provokedIssues({ build, baseline }: BuildAndBaseline<GatedBuild>): string[] {
  const fixedSince = knownIssues().filter(
    (issue) =>
      releaseMayHaveIssue(baseline.setup.build.release, issue) &&
      !releaseMayHaveIssue(build.setup.build.release, issue),
  );
  return [
    ...[build, baseline].flatMap(({ requested }) => ruledOutIssues([parseTargets(requested.target).new], requested)),
    ...fixedSince.map(({ id }) => id),
  ];
}

async function verdictOf(
  rounds: ComparisonRounds,
  runs: BuildAndBaseline<BuildRuns>,
  changes: BuildChanges,
  { builds, folder, fillsCache, interrupted }: GateOptions,
): Promise<Pick<GateResult, 'undecided' | 'finding'>> {
  let finding: readonly string[] = [];
  try {
    await rounds.run();
    if (fillsCache) await rounds.cacheScreeningRuns();
    const { worse } = rounds.last;
    const shown = {
      runs: runs.build,
      build: builds.build.requested,
      changes,
      folder: path.join(folder, 'violation-0'),
    };
    // The counts remain if a signal ends the run that is repeated for its evidence.
    finding = worse.slice(0, 1).flatMap(differenceLines);
    const [lines] = await Promise.all([
      worse.length === 0 ? [] : findingLines(worse, shown),
      runLossyAttemptsOnBaseline(runs),
    ]);
    return { finding: lines, undecided: [...rounds.undecided.values()].flatMap(differenceLines) };
  } catch (thrown) {
    if (!interrupted.aborted) throw thrown;
    return {
      finding,
      undecided:
        finding.length > 0 ? [] : ['The run was interrupted before it had repeated the tests that looked worse.'],
    };
  }
}

function partOf(
  cases: readonly string[],
  { done, leftOut }: Record<'done' | 'leftOut', readonly string[]>,
  { build, baseline }: BuildAndBaseline,
): GatePartResult {
  const decided = cases.filter((name) => done.includes(name) || leftOut.includes(name));
  const untested = decided.flatMap((name) => {
    const run = [build, baseline].map((runs) => runs.observed(name, 0)).find((each) => each?.untested !== undefined);
    return run === undefined ? [] : { name, reason: run.untested!, isUnsupported: run.isUnsupported };
  });
  const tested = decided.filter((name) => untested.every((other) => other.name !== name));
  const compared = tested.filter((name) => done.includes(name));
  return {
    cases,
    compared,
    equal: compared.filter((name) => isEqualRun(build.observed(name, 0)!, baseline.observed(name, 0)!)),
    leftOut: tested.filter((name) => leftOut.includes(name)),
    untested,
  };
}
