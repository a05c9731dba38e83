import path from 'node:path';
import { Option } from 'commander';
import { compare, lt } from 'semver';
import { runScenarioOnRelease, type BisectRequest } from '../suite/bisect/run-release.ts';
import {
  bisectVerdict,
  decidingRun,
  releaseLine,
  type TestedRelease,
  renderBisectTable,
} from '../suite/bisect/tested-release.ts';
import { type ReleaseResult, findResultChanges, nextReleaseToRun, bisectSummary } from '../suite/bisect/search.ts';
import { featurePaths } from '../suite/conformance/selection/feature-paths.ts';
import { lockAndEmptyRunFolder } from '../suite/conformance/finish.ts';
import { assertSelectsScenarios } from '../suite/conformance/selection/nothing-selected.ts';
import { pruneRuns } from '../suite/conformance/prune-runs.ts';
import { createScreen } from '../suite/conformance/output/screen.ts';
import { selectScenarios } from '../suite/conformance/selection/select-scenarios.ts';
import { cacheFolder } from '../lab/machine/folders.ts';
import { interruptedExitCode, interruptSignal } from '../lab/machine/interrupts.ts';
import { useWatchedScratchFolder } from '../lab/machine/watcher.ts';
import { SetupError } from '../base/errors.ts';
import { displayPath, resultsFolder } from '../base/paths/user-folder.ts';
import { readProfile } from '../lab/settings/profile.ts';
import { locallyKnownReleases } from '../lab/targets/known-releases.ts';
import { resolveTargets } from '../lab/targets/resolve-targets.ts';
import { CellCache, cacheableVerdicts } from '../suite/matrix/cache.ts';
import { byFileAndLine, type NamedScenario } from '../suite/report/scenarios/scenario-names.ts';
import { stockClientNames } from '../lab/stock-clients/stock-client.ts';
import { parsePositiveInteger } from './options/arguments.ts';
import { silentCommandLine, createCommandParser, printError } from './program.ts';
import { type CommandResult, resultText } from '../base/text/result.ts';
import { countWithNoun } from '../base/text/units.ts';
import { exitCodeOf } from '../base/verdict.ts';
import { listText } from '../base/text/list.ts';

interface Options {
  readonly from: string;
  readonly to?: string;
  readonly times: number;
  readonly profile?: string;
  readonly seed: number;
  readonly clientTarget?: string;
  readonly cache: boolean;
  readonly json?: true;
}

/** The first release with controller mode. */
const firstRelease = '5.0.0';
const interrupted = interruptSignal();

const program = createCommandParser('bisect')
  .description(
    'Finds the first release of Apache RocketMQ on which a scenario fails, and the first on which it passes again.',
  )
  .argument('<scenario>', 'scenario id, or feature file and line, such as my.feature:8')
  .option('--from <release>', 'oldest release', firstRelease)
  .option('--to <release>', 'newest release (default: the newest known release)')
  .option(
    '--times <n>',
    'for a scenario that depends on a race: run each release up to n times, until it fails',
    parsePositiveInteger,
    1,
  )
  .option('--profile <name>', 'timings: compressed, tuned or documented (default: tuned)')
  .option('--seed <number>', 'random seed for the messages and the timing of faults', parsePositiveInteger, 1)
  .addOption(
    new Option('--client-target <client>', 'also use a published client, as in conformance').choices(stockClientNames),
  )
  .option('--no-cache', 'do not reuse the results of earlier runs')
  .option('--json', `print only the result, as JSON: ${silentCommandLine('bisect', '--json')}`)
  .addHelpText(
    'after',
    '\nA known issue counts as a failure.\nAfter Ctrl-C, run the same command to resume.\nExit codes: 0 the scenario passes on every release, 1 it fails on one, 2 inconclusive, 3 usage or setup error.',
  );

async function scenarioAt(typed: string): Promise<NamedScenario> {
  const features = featurePaths([typed]);
  await assertSelectsScenarios({ features, typed: null, tags: null, leftOut: [] });
  const [scenario, ...others] = await selectScenarios(features, null);
  if (others.length === 0) return scenario!;
  const names = [scenario!, ...others].sort(byFileAndLine).map(({ id, uri, line }) => id ?? `${uri}:${line}`);
  throw new SetupError(`${typed} has several scenarios. Select one: ${names.join(', ')}.`);
}

async function releaseOf(option: string, typed: string): Promise<string> {
  const release = /^apache:(.*)$/.exec(await resolveTargets(typed))?.[1];
  if (release === undefined) throw new SetupError(`${option} ${typed}: expected a release, such as 5.3.3.`);
  if (lt(release, firstRelease))
    throw new SetupError(
      `${option} ${typed}: controller mode was added in ${firstRelease}. Use that release or a newer one.`,
    );
  return release;
}

async function releasesOf({ from, to }: Options): Promise<string[]> {
  const known = (await locallyKnownReleases()).map(({ version }) => version);
  const ends = [await releaseOf('--from', from), await releaseOf('--to', to ?? known[0]!)] as const;
  if (lt(ends[1], ends[0])) throw new SetupError(`--from ${ends[0]} is newer than --to ${ends[1]}. Swap them.`);
  return [...new Set([...known, ...ends])]
    .filter((release) => !lt(release, ends[0]) && !lt(ends[1], release))
    .sort(compare);
}

async function bisect(typed: string, options: Options): Promise<number> {
  if (options.profile !== undefined) readProfile(options.profile);
  const request: BisectRequest = {
    scenario: await scenarioAt(typed),
    profile: options.profile ?? null,
    seed: options.seed,
    times: options.times,
    client: options.clientTarget ?? null,
  };
  const releases = await releasesOf(options);
  await using _scratch = await useWatchedScratchFolder();
  const run = `${new Date().toISOString().replaceAll(/[:.]/g, '-')}-bisect`;
  await using _held = await lockAndEmptyRunFolder(run);
  // Cache failures too: for bisection, a failure is a valid result.
  const cache = new CellCache(await cacheFolder('bisect'), [...cacheableVerdicts, 'fail']);
  const screen = createScreen(options.json ? process.stderr : process.stdout);
  const surroundings = { run, cache, useCache: options.cache, stop: interrupted, screen };
  const tested: TestedRelease[] = [];
  const answers = new Map<string, ReleaseResult>();
  for (let next = nextReleaseToRun(releases, answers); next !== null; next = nextReleaseToRun(releases, answers)) {
    const outcome = await runScenarioOnRelease(next, request, surroundings);
    if (outcome === null) break;
    tested.push(outcome);
    answers.set(next, decidingRun(outcome).answer);
    screen.say(releaseLine(outcome));
  }
  screen.end();
  cache.prune();
  await pruneRuns(resultsFolder());
  const verdict = bisectVerdict(tested);
  const sentence = bisectSummary(releases, answers);
  if (options.json) {
    const changes = findResultChanges(releases, answers);
    console.log(
      JSON.stringify({ outcome: verdict.outcome, ...request, releases, sentence, changes, played: tested }, null, 1),
    );
  } else {
    const untested = releases.filter((release) => !answers.has(release));
    const result: CommandResult = {
      details: [renderBisectTable(releases, tested)],
      verdict: sentence,
      evidence: [
        `Ran ${tested.length} of ${countWithNoun(releases.length, 'release')}, with up to ${countWithNoun(options.times, 'run')} each.`,
      ],
      notTested: untested.length === 0 ? [] : [listText(untested)],
      next: ['Read the reports. If the failure depends on timing, run again with a higher --times.'],
      files: { Reports: displayPath(path.join(resultsFolder(), run)) },
    };
    console.log(`\n${resultText(result, process.stdout)}`);
  }
  if (interrupted.aborted) {
    console.error(`Interrupted (${interrupted.reason}): run the same command to resume.`);
    return interruptedExitCode(interrupted);
  }
  return exitCodeOf(verdict);
}

program.action(async (typed: string, options: Options) => {
  try {
    process.exitCode = await bisect(typed, options);
  } catch (thrown) {
    if (interrupted.aborted) process.exitCode = interruptedExitCode(interrupted);
    else printError(thrown);
  }
  // Exit explicitly, because a download may still be in progress.
  if (interrupted.aborted) process.exit();
});
await program.parseAsync();
