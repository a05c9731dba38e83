// The fixed part of `campaign --simulated --fail-on new`: the grid and the gate's scenarios, each on both builds.
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { counted } from '../../../base/text/units.ts';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { readInventory } from '../../../lab/host/simulated/inventory.ts';
import type { Shard } from '../../report/types.ts';
import type { Commands } from '../simulated/evidence.ts';
import { Runner, type SimulatedSetup } from '../simulated/runner.ts';
import { BuildRuns } from './build-runs.ts';
import { cellCase } from './cell-case.ts';
import { Changes } from './changes.ts';
import type { Builds } from './compare.ts';
import { differenceLines, findingLines } from './finding.ts';
import { gridCells, seedOf } from './grid.ts';
import { loneLossLines, lossFolder, observeCounterparts } from './lone-losses.ts';
import { Rounds } from './rounds.ts';
import { RunCache } from './run-cache.ts';
import { type RequestedBuild, type ScenarioCommand, scenarioCases } from './scenario-cases.ts';
import type { GateResult, PartResult } from './summary.ts';
import { isEqualRun } from './symptoms.ts';
import { ruledOutIssues } from '../../../lab/targets/build-issues.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { runRules, setRunRules } from '../../../lab/faults/rule-files.ts';
import type { Screen } from '../../conformance/output/screen.ts';
import { knownIssues, releaseMayHaveIssue } from '../../../model/known-issues/known-issue.ts';

export interface GatedBuild {
  readonly setup: SimulatedSetup;
  readonly requested: RequestedBuild;
}

interface GateOptions {
  readonly builds: Builds<GatedBuild>;
  /** The campaign's, which receives the evidence. */
  readonly folder: string;
  /** The cases run on the baseline even if nothing has changed. */
  readonly fillsCache: boolean;
  readonly shard: Shard | null;
  readonly workers: number;
  readonly commands: Commands;
  readonly command: ScenarioCommand;
  readonly screen: Screen;
  /** No new case begins after it. Suspects are still decided, because they have shown a symptom. */
  readonly stop: AbortSignal;
  readonly interrupted: AbortSignal;
}

/** The greatest probability of a false alarm over all shards, in the fixed part and again in the random search. */
export function levelOf(shard: Shard | null): number {
  return 0.01 / (shard?.of ?? 1);
}

export async function runGate(options: GateOptions): Promise<GateResult> {
  const { builds, shard, workers, screen, stop, interrupted } = options;
  const startedMs = Date.now();
  const changes = changesOf(builds);
  const fixes = provokedIssues(builds);
  await using resources = new AsyncDisposableStack();
  resources.adopt(runRules(), setRunRules);
  setRunRules({ agent: null, files: {}, fixes });
  const cells = new Map(Array.from(gridCells(), ([name, cell]) => [name, cellCase(name, cell, options.commands)]));
  const counts = { build: 0, baseline: 0 };
  const prepare = async (side: keyof typeof builds) => {
    const { setup, requested } = builds[side];
    const scenarios = await scenarioCases(requested, options.command);
    const runs = new BuildRuns({
      cases: new Map([...cells, ...scenarios]),
      cache: await RunCache.open([identityOf(setup.build), issueIdsOf(setup), fixes]),
      runners: Array.from({ length: workers }, () => resources.use(new Runner(setup))),
      onRun: (name) => {
        counts[side]++;
        screen.status(`${counted(counts.build, 'run')} of this build, and ${counts.baseline} of the baseline`, [name]);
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
  const mixed = [...grid, ...scenarios].sort((a, b) => seedOf(a, 0) - seedOf(b, 0));
  const rounds = new Rounds(mixed, runs, { changes, level: levelOf(shard), workers, stop });
  const isSkipped = changes.isEmpty && !options.fillsCache;
  const verdict = isSkipped ? { finding: [], undecided: [] } : await verdictOf(rounds, runs, changes, options);
  const leftOut = isSkipped ? mixed : rounds.leftOut;
  return {
    ...verdict,
    baseline: builds.baseline.requested.target,
    grid: partOf(grid, { done: rounds.done, leftOut }, runs),
    scenarios: partOf(scenarios, { done: rounds.done, leftOut }, runs),
    suspects: rounds.last.suspects,
    losses: loneLossLines(runs, path.join(options.folder, lossFolder)),
    isUnchanged: changes.isEmpty,
    ...(options.fillsCache && { cached: runs.baseline.firstRuns.filter(({ hasError }) => !hasError).length }),
    everywhere: changes.everywhere,
    unusedMethods: changes.unexecutedIn(runs.build.firstRuns),
    durationMs: Date.now() - startedMs,
    wasInterrupted: interrupted.aborted,
  };
}

function changesOf({ build: { setup: build }, baseline: { setup: baseline } }: Builds<GatedBuild>): Changes {
  const inputs: Record<string, (setup: SimulatedSetup) => unknown> = {
    'the release': (setup) => setup.build.release,
    'the places of the failpoints': (setup) => setup.build.failpoints,
    'the list of known issues': issueIdsOf,
  };
  const others = Object.entries(inputs).flatMap(([what, of]) =>
    isDeepStrictEqual(of(build), of(baseline)) ? [] : what,
  );
  return new Changes(readInventory(build.build.inventory), readInventory(baseline.build.inventory), others);
}

const issueIdsOf = ({ issues }: SimulatedSetup) => issues.map(({ id }) => id);

/** Unlike the bytes of its jars, this stays the same when a commit is built again. */
function identityOf({ release, simulatorDigest, inventory }: SimulatorBuild): string[] {
  return [release, simulatorDigest, hash('sha256', readFileSync(inventory))];
}

/**
 * Endings avoid the triggers of a build's known issues. The baseline must not be spared what the build gets, nor the
 * build what was patched.
 */
function provokedIssues({ build, baseline }: Builds<GatedBuild>): string[] {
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
  rounds: Rounds,
  runs: Builds<BuildRuns>,
  changes: Changes,
  { builds, folder, interrupted }: GateOptions,
): Promise<Pick<GateResult, 'undecided' | 'finding'>> {
  let finding: readonly string[] = [];
  try {
    await rounds.run();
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
      observeCounterparts(runs),
    ]);
    return { finding: lines, undecided: [...rounds.undecided.values()].flatMap(differenceLines) };
  } catch (thrown) {
    if (!interrupted.aborted) throw thrown;
    return {
      finding,
      undecided: finding.length > 0 ? [] : ['The run was interrupted before its suspects were decided.'],
    };
  }
}

function partOf(
  cases: readonly string[],
  { done, leftOut }: Record<'done' | 'leftOut', readonly string[]>,
  { build, baseline }: Builds,
): PartResult {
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
