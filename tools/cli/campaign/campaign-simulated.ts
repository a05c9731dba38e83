// Adds the options of `campaign --simulated`, which searches for bugs by running Apache's servers in simulated time.
import { hash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { type Command, Option } from 'commander';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { userWorkingFolder } from '../../base/paths/user-folder.ts';
import { shellQuoted, switchlabCommand } from '../../base/text/own-command.ts';
import { preparePatchesAndRules } from '../../lab/cluster/prepare-rules.ts';
import { lockCampaignFolder } from '../../lab/machine/held-folder.ts';
import { untilAborted, withTimeLimit } from '../../lab/machine/interrupts.ts';
import { useWatchedScratchFolder } from '../../lab/machine/watcher.ts';
import { assertSimulatable, buildSimulator } from '../../lab/host/simulated/build.ts';
import { preferMemoryForScratch, tuneBuildForDuration } from '../../lab/host/simulated/simulator.ts';
import { buildDigest } from '../../lab/targets/build-digest.ts';
import {
  type BuildIssueOptions,
  patchedIssues,
  ruledOutIssues,
  patchSeriesDigest,
} from '../../lab/targets/build-issues.ts';
import { selectFixes } from '../../lab/targets/fixes.ts';
import { inheritedRelease, type Target } from '../../lab/targets/target.ts';
import { absoluteTargetList, parseTargetList } from '../../lab/targets/targets.ts';
import type { KnownFailingList } from '../../model/known-issues/known-failing.ts';
import { CampaignJournal } from '../../suite/campaign/journal.ts';
import { type ReproductionCommands, readStory, writeEvidence } from '../../suite/campaign/simulated/evidence.ts';
import { generateSchedule, simulatedSearchSpace } from '../../suite/campaign/simulated/generate.ts';
import { SimulationRunner, type SimulatedSetup } from '../../suite/campaign/simulated/runner.ts';
import { readSchedule } from '../../suite/campaign/simulated/schedule-file.ts';
import { searchInSimulation } from '../../suite/campaign/simulated/search.ts';
import { generateSearchSchedules } from '../../suite/campaign/simulated/seeds.ts';
import { simulatedSummary } from '../../suite/campaign/simulated/summary.ts';
import { readUserCluster } from '../../suite/campaign/simulated/user-cluster.ts';
import { simulatedIssuesOf } from '../../model/known-issues/simulated-issues.ts';
import { faultSets, simulatedProfiles, type SimulatedSchedule } from '../../suite/campaign/simulated/vocabulary.ts';
import { runFolderOf } from '../../suite/conformance/finish.ts';
import { hardwareText, switchlabCommit } from '../../suite/conformance/provenance.ts';
import { createScreen } from '../../suite/conformance/output/screen.ts';
import { type CampaignOptions, formatCampaignArguments, readCampaignTerms } from './campaign-options.ts';
import { replayResult } from '../../suite/campaign/simulated/replay-result.ts';
import { campaignVerdict } from '../../suite/campaign/verdict.ts';
import type { Verdict } from '../../base/verdict.ts';
import { type GatedBuild, falseAlarmLevelPerShard, runGate } from '../../suite/campaign/gate/gate.ts';
import type { ScenarioCommand } from '../../suite/campaign/gate/scenario-cases.ts';
import {
  comparedBuildsLines,
  gateVerdictText,
  gateNextStep,
  gateVerdict,
  gateSummary,
} from '../../suite/campaign/gate/summary.ts';
import { buildOnlyLossSection } from '../../suite/campaign/gate/lone-losses.ts';
import { baselineBuild, findBaseline } from '../../suite/conformance/verdict/named-baseline.ts';
import { resultText } from '../../base/text/result.ts';
import { campaignNextStep } from '../../suite/campaign/outcome.ts';

export function addSimulationOptions(program: Command): void {
  program
    .addOption(
      new Option('--simulated', "run Apache's servers in one JVM with simulated time; needs JDK 25").conflicts([
        'against',
        'from',
        'failovers',
      ]),
    )
    .addOption(
      new Option(
        '--replay <seed|file>',
        "with --simulated: run one cluster's seed or a schedule.json, and print its story",
      ).conflicts(['shard', 'parallel']),
    )
    .addOption(
      new Option(
        '--faults <set>',
        'with --simulated: all faults (default), only ordinary ones, or one at a time',
      ).choices(faultSets),
    )
    .addOption(
      new Option(
        '--fail-on <what>',
        'with --simulated: fail only if the build is worse than the baseline; add --for to search at random afterwards',
      )
        .choices(['new'])
        .conflicts('replay'),
    )
    .option(
      '--baseline <build>',
      'with --fail-on new: a release, a dist:<folder>, or a run whose build to use (default: the nearest release)',
    );
}

/** The gate's time limit if `--for` is not given. A gate that does not finish in time is inconclusive. */
export const gateTimeLimitSeconds = 60 * 60;

/**
 * Returns true if the campaign runs the gate. The gate's grid and scenarios define their own clusters and faults, so it
 * does not run with `--conf`, `--faults` or `--profile`.
 */
export function shouldRunGate({ failOn, conf, faults, profile }: CampaignOptions): boolean {
  return failOn !== undefined && (conf ?? faults ?? profile) === undefined;
}

/**
 * Runs a simulated campaign and returns its verdict. With `skipsSearch`, no random search follows the gate. Throws
 * `SetupError`.
 */
export async function runSimulatedCampaign(
  options: CampaignOptions & { readonly name: string },
  { interrupted, skipsSearch }: { readonly interrupted: AbortSignal; readonly skipsSearch: boolean },
): Promise<Verdict> {
  const {
    conf,
    faults = 'all',
    profile,
    replay,
    seed,
    shard = null,
    parallel: workers = Math.min(availableParallelism(), workersFittingInMemory(options.failOn ? 2 : 1)),
  } = options;
  const terms = readCampaignTerms(options);
  const { target, changes } = buildUnderTest(options, terms.knownFailing);
  const user = conf === undefined ? undefined : readUserCluster(conf);
  const given = { ...user?.cluster, ...(profile !== undefined && { profile: simulatedProfile(profile) }) };
  const stored =
    replay === undefined || /^\d{1,10}$/.test(replay)
      ? undefined
      : readSchedule(path.resolve(userWorkingFolder(), replay));
  if (stored !== undefined && (conf ?? profile ?? options.faults) !== undefined)
    throw new SetupError(`${replay} has its own faults, settings and profile: remove --faults, --conf and --profile.`);
  if (faults === 'single' && user === undefined)
    throw new SetupError('--faults single measures one configuration. Name its folder with --conf.');
  if (options.baseline !== undefined && options.failOn === undefined)
    throw new SetupError('--baseline needs --fail-on new.');
  const folder = runFolderOf(options.name);
  await using _held = await lockCampaignFolder(folder);
  preferMemoryForScratch();
  await using _scratch = await useWatchedScratchFolder();
  // Prepare the baseline first, because applying the patches replaces the release's jars.
  const baseline = options.failOn && (await untilAborted(prepareBaseline(options, target, interrupted), interrupted));
  await untilAborted(preparePatchesAndRules([target], { ...changes, labDefect: null }), interrupted);
  const build = await untilAborted(buildSimulator(target), interrupted);
  // With ordinary faults, a stock release gets the patched build's settings, so that a seed gives both the same
  // schedule.
  const isProtected = user === undefined && (faults === 'ordinary' || patchedIssues([target], changes).length > 0);
  const space = simulatedSearchSpace(target, build, given, isProtected, faults);
  const setup = { build, ...issuesOf(target, changes), stop: interrupted, interrupted };
  const commands = commandsFor(options);
  const journal = new CampaignJournal(folder);
  const screen = createScreen(process.stdout);
  const aboutBuilds = baseline === undefined ? [] : comparedBuildsLines(buildDigest(target.jars!), baseline);
  for (const note of [...(user?.notes ?? []), ...build.notes, ...aboutBuilds]) screen.say(note);
  if (replay !== undefined)
    return await replayOne(
      stored ?? generateSchedule(Number(replay), space),
      setup,
      folder,
      commands,
      terms.knownFailing,
    );
  const identity = hash(
    'sha1',
    JSON.stringify([build.digest, baseline?.setup.build.digest, given, setup.issues, faults]),
  );
  if (journal.entries.some(({ simulated }) => simulated?.build !== identity))
    throw new SetupError(
      `The search ${options.name} ran on real processes, or with another build, configuration, --faults or list of known issues. Choose another --name.`,
    );
  const stop = withTimeLimit(interrupted, options.for * 1000);
  const campaign = {
    setup,
    requested: requestedBuild(options.target, changes),
  };
  const command: ScenarioCommand = (id, more) =>
    switchlabCommand(
      'conformance',
      `${id} ${formatCampaignArguments({ target: options.target, fixes: options.fixes, knownFailing: options.knownFailing, ...more })}`,
    );
  const gate =
    baseline && shouldRunGate(options)
      ? await runGate({
          builds: { build: campaign, baseline },
          folder,
          fillsCache: options.baseline !== undefined && baseline.target.name === target.name,
          shard,
          workers,
          commands,
          command,
          screen,
          stop,
          interrupted,
        })
      : undefined;
  const secondsLeft = options.for - (gate?.durationMs ?? 0) / 1000;
  const isOver = skipsSearch || (gate !== undefined && gateVerdict(gate).outcome === 'failed');
  const losses = [...(gate?.losses ?? [])];
  if (gate !== undefined && !isOver && !stop.aborted)
    screen.say(`${gateVerdictText(gate, gateVerdict(gate))} A random search uses the remaining time.`);
  await searchInSimulation({
    ...setup,
    build: tuneBuildForDuration(secondsLeft, build),
    stop: isOver ? AbortSignal.abort() : stop,
    journal,
    identity,
    origin: {
      target: target.name,
      series: patchSeriesDigest(target, changes),
      seed,
      faults,
      profile,
      conf: conf && path.relative(projectRoot, path.resolve(userWorkingFolder(), conf)),
      hardware: hardwareText(),
      commit: switchlabCommit() ?? undefined,
    },
    baseline: baseline && {
      ...baseline.setup,
      build: tuneBuildForDuration(secondsLeft / 2, baseline.setup.build),
      level: falseAlarmLevelPerShard(shard),
      onLosses: (texts) => losses.push(...texts),
    },
    schedules: generateSearchSchedules(seed, shard, space),
    workers,
    commands,
    screen,
  });
  screen.end();
  const hasSearch = gate === undefined || journal.entries.length > 0;
  const ofSearch = hasSearch ? campaignVerdict(journal, terms) : undefined;
  const verdict = gate === undefined ? ofSearch! : gateVerdict(gate, ofSearch);
  const again = (more?: Partial<CampaignOptions>) =>
    switchlabCommand('campaign', formatCampaignArguments({ ...options, ...more }));
  const next =
    gate !== undefined && !hasSearch
      ? gateNextStep(gate, verdict, {
          again: again(skipsSearch ? { for: undefined } : {}),
          search: again({ for: gateTimeLimitSeconds }),
        })
      : campaignNextStep(verdict, again());
  const search = ofSearch && simulatedSummary(journal, ofSearch, commands);
  const outcome = (isWhole: boolean) => {
    const summary =
      gate === undefined
        ? { ...search!, details: [buildOnlyLossSection(losses), ...(search!.details ?? [])] }
        : gateSummary({ ...gate, losses }, verdict, search, isWhole);
    return resultText({ ...summary, evidence: [...aboutBuilds, ...(summary.evidence ?? [])], next });
  };
  writeFileSync(path.join(folder, 'outcome.txt'), `${outcome(true)}\n`);
  console.log(`\n${outcome(false)}`);
  return verdict;
}

function buildUnderTest(options: CampaignOptions, knownFailing?: KnownFailingList) {
  const target = pickSimulatedTarget(options.target);
  const fixes = options.fixes === undefined ? [] : selectFixes(options.fixes, [target]);
  assertSimulatable(target, fixes);
  return { target, changes: { fixes, knownFailing } };
}

/**
 * Picks the target to simulate from a target list. The gate's list also names an old release, which no simulated
 * cluster needs.
 */
function pickSimulatedTarget(list: string): Target {
  const named = parseTargetList(list);
  const target = named.find(({ release }) => release === 'new') ?? named[0]!;
  assertSimulatable(target);
  return target;
}

function requestedBuild(list: string, { fixes = [], knownFailing }: BuildIssueOptions): GatedBuild['requested'] {
  return { target: absoluteTargetList(list), knownFailing, ...(fixes.length > 0 && { fixes }) };
}

async function prepareBaseline(
  options: CampaignOptions,
  tested: Target,
  interrupted: AbortSignal,
): Promise<GatedBuild & { readonly target: Target; readonly digest: string; readonly note?: string }> {
  const { target: list, fixes, note } = baselineBuild(options.baseline && findBaseline(options.baseline), tested);
  const target = pickSimulatedTarget(list);
  assertSimulatable(target, fixes);
  await preparePatchesAndRules([target], { fixes, labDefect: null });
  const build = await buildSimulator(target);
  return {
    setup: { build, ...issuesOf(target, { fixes }), stop: interrupted, interrupted },
    requested: requestedBuild(list, { fixes }),
    target,
    digest: buildDigest(target.jars!),
    note,
  };
}

function issuesOf(target: Target, changes: BuildIssueOptions): Pick<SimulatedSetup, 'issues' | 'ruledOut'> {
  const release = inheritedRelease(target)!;
  const issues = simulatedIssuesOf(release, ruledOutIssues([target], changes));
  return { issues, ruledOut: simulatedIssuesOf(release, []).filter((issue) => !issues.includes(issue)) };
}

function simulatedProfile(name: string): string {
  if (!simulatedProfiles.includes(name))
    throw new SetupError(`--simulated takes --profile ${simulatedProfiles.join(' or ')}.`);
  return name;
}

/**
 * Returns how many workers fit into the available memory. A worker runs one simulator per build, and each needs up to
 * 2.2 GiB in a long search.
 */
function workersFittingInMemory(builds: number): number {
  return Math.max(1, Math.floor(process.availableMemory() / 2.5e9 / builds));
}

function commandsFor({ target, fixes, faults, conf, profile, knownFailing }: CampaignOptions): ReproductionCommands {
  return {
    replay: (replay) =>
      switchlabCommand(
        'campaign',
        formatCampaignArguments({
          simulated: true,
          target,
          fixes,
          ...(!replay.endsWith('.json') && { faults, conf, profile }),
          knownFailing,
          replay,
        }),
      ),
    confirm: (feature, settings) =>
      switchlabCommand(
        'conformance',
        `${shellQuoted(feature)} ${formatCampaignArguments({ target, fixes, profile: settings })}`,
      ),
  };
}

async function replayOne(
  schedule: SimulatedSchedule,
  setup: SimulatedSetup,
  campaign: string,
  commands: ReproductionCommands,
  knownFailing?: KnownFailingList,
): Promise<Verdict> {
  await using runner = new SimulationRunner(setup);
  const { run, ...judged } = await runner.run(schedule);
  const folder = path.join(campaign, `replay-${run?.digest}`);
  const pointers = run === undefined ? [] : writeEvidence(folder, run, commands);
  const result = replayResult(judged, run === undefined ? [] : readStory(folder), pointers, knownFailing);
  console.log(resultText(result, process.stdout));
  return result;
}
