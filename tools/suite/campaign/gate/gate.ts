// The fixed part of `campaign --simulated --fail-on new`: the grid and the gate's scenarios, each on both builds.
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { counted } from '../../../base/text/units.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import type { Shard } from '../../report/types.ts';
import type { Commands } from '../simulated/evidence.ts';
import { Runner, type SimulatedSetup } from '../simulated/runner.ts';
import { BuildRuns } from './build-runs.ts';
import { cellCase } from './cell-case.ts';
import { changedClasses, loadedAmong, loggingClasses } from './changed-classes.ts';
import { type Builds, compareBuilds, type Comparison, type Difference } from './compare.ts';
import { differenceLines, findingLines } from './finding.ts';
import { gridCells } from './grid.ts';
import { RunCache } from './run-cache.ts';
import { type RequestedBuild, type ScenarioCommand, scenarioCases } from './scenario-cases.ts';
import type { GateResult, PartResult, UntestedCase } from './summary.ts';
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
  /** Receives the evidence of a finding. */
  readonly folder: string;
  readonly shard: Shard | null;
  readonly workers: number;
  readonly commands: Commands;
  readonly command: ScenarioCommand;
  readonly screen: Screen;
  /** No new case begins after it. Suspects are still decided, because they have shown a symptom. */
  readonly stop: AbortSignal;
  readonly interrupted: AbortSignal;
}

/** The builds are compared after each of so many parts of the cases, so that a plain regression ends the run early. */
const rounds = 5;

/** The greatest probability of a false alarm over all shards, in the fixed part and again in the random search. */
export function levelOf(shard: Shard | null): number {
  return 0.01 / (shard?.of ?? 1);
}

export async function runGate(options: GateOptions): Promise<GateResult> {
  const { builds, shard, workers, commands, screen } = options;
  const startedMs = Date.now();
  const changed = changedClasses(builds.build.setup.build, builds.baseline.setup.build);
  const fixes = provokedIssues(builds);
  await using classLogs = await temporaryFolder();
  await using resources = new AsyncDisposableStack();
  resources.adopt(runRules(), setRunRules);
  setRunRules({ agent: null, files: {}, fixes });
  const cells = new Map(Array.from(gridCells(), ([name, cell]) => [name, cellCase(name, cell, commands)]));
  let count = 0;
  const prepare = async ({ setup, requested }: GatedBuild, watched: readonly string[]) => {
    const build = watched.length > 0 ? loggingClasses(setup.build, classLogs.path) : setup.build;
    const scenarios = await scenarioCases(requested, options.command);
    const runs = new BuildRuns({
      cases: new Map([...cells, ...scenarios]),
      cache: await RunCache.open([build.digest, setup.issues.map(({ id }) => id), fixes, watched]),
      runners: Array.from({ length: workers }, () => resources.use(new Runner({ ...setup, build }))),
      loadedClasses: watched.length > 0 ? () => loadedAmong(watched, classLogs.path) : undefined,
      onRun: (name) => screen.status(`${counted(++count, 'run')} of cells and scenarios`, [name]),
    });
    return { runs, ids: [...scenarios.keys()] };
  };
  const [own, other] = [await prepare(builds.build, changed), await prepare(builds.baseline, [])];
  const runs = { build: own.runs, baseline: other.runs };
  const ofShard = (all: readonly string[]) => all.filter((_, i) => shard === null || i % shard.of === shard.index - 1);
  const [grid, scenarios] = [ofShard([...cells.keys()]), ofShard(own.ids.filter((id) => other.ids.includes(id)))];
  const { done, ...verdict } = await compareInRounds([...grid, ...scenarios], runs, options);
  const loaded = new Set(done.flatMap((name) => runs.build.observed(name, 0)!.loaded ?? []));
  return {
    ...verdict,
    baseline: builds.baseline.requested.target,
    grid: partOf(grid, done, runs),
    scenarios: partOf(scenarios, done, runs),
    unusedClasses: changed.filter((name) => !loaded.has(name)),
    durationMs: Date.now() - startedMs,
    wasInterrupted: options.interrupted.aborted,
  };
}

/** Endings avoid the triggers of a build's known issues. The baseline must not be spared what the build gets, nor the build what was patched. */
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

async function compareInRounds(
  cases: readonly string[],
  runs: Builds<BuildRuns>,
  { shard, workers, folder, stop, interrupted }: GateOptions,
): Promise<Pick<GateResult, 'suspects' | 'undecided' | 'finding'> & { readonly done: readonly string[] }> {
  let done: readonly string[] = [];
  let last: Comparison = { worse: [], undecided: [], suspects: 0 };
  // A later round can dilute an undecided pool with further cases.
  const undecided = new Map<string, Difference>();
  try {
    for (let round = 0; round < rounds && last.worse.length === 0 && !stop.aborted; round++) {
      const some = cases.filter((_, i) => i % rounds === round);
      await runs.build.observe(some, [0], stop);
      const soFar = done.concat(some.filter((name) => runs.build.observed(name, 0) !== undefined));
      await runs.baseline.observe(soFar, [0]);
      last = await compareBuilds(soFar, runs, levelOf(shard) / rounds, workers);
      for (const one of last.undecided) undecided.set(one.symptom, one);
      done = soFar;
    }
  } catch (thrown) {
    if (!interrupted.aborted) throw thrown;
    return {
      done,
      suspects: last.suspects,
      finding: [],
      undecided: ['The run was interrupted before its suspects were decided.'],
    };
  }
  const { worse, suspects } = last;
  const finding =
    worse.length === 0
      ? []
      : await findingLines(worse, runs.build, folder).catch((thrown: unknown) => {
          if (!interrupted.aborted) throw thrown;
          return differenceLines(worse[0]!);
        });
  return { done, suspects, finding, undecided: [...undecided.values()].flatMap(differenceLines) };
}

function partOf(cases: readonly string[], done: readonly string[], { build, baseline }: Builds): PartResult {
  const compared: string[] = [];
  const untested: UntestedCase[] = [];
  for (const name of cases.filter((each) => done.includes(each))) {
    const run = [build, baseline].map((runs) => runs.observed(name, 0)).find((each) => each?.untested !== undefined);
    if (run?.untested === undefined) compared.push(name);
    else untested.push({ name, reason: run.untested, isUnsupported: run.isUnsupported });
  }
  return { cases, compared, untested };
}
