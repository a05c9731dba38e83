import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { preparePatchesAndRules } from '../../lab/cluster/prepare-rules.ts';
import { judgeVersion } from '../../lab/judge/version.ts';
import { untilAborted } from '../../lab/machine/interrupts.ts';
import { reapOrphans } from '../../lab/machine/process-registry.ts';
import { SetupError } from '../../base/errors.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import type { RunSettings } from '../../lab/settings/run-settings.ts';
import { maskSecretsInCommand } from '../../lab/stock-clients/program-secrets.ts';
import { absoluteTargetList, parseTargets, type Targets, pathsOfTargets } from '../../lab/targets/targets.ts';
import { rerunMessagesFile, cucumberMessagesFile, readScenarioResults } from '../report/messages.ts';
import { targetDisplayNames } from '../report/text/report-name.ts';
import { scenarioIdentity, type NamedScenario } from '../report/scenarios/scenario-names.ts';
import { reportSchemaVersion, type RunReport, type ScenarioResult } from '../report/types.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { stockClientVersions } from '../../lab/stock-clients/stock-client.ts';
import { unmetPrerequisitesText } from './selection/prerequisites.ts';
import { confirmFailures } from './verdict/confirm.ts';
import { lockAndEmptyRunFolder, runFolderOf } from './finish.ts';
import { createResultAssessor } from './verdict/assess-results.ts';
import { type ScenarioWithDuration, RunProgress } from './output/progress.ts';
import { prepareHost } from './prepare-host.ts';
import { hardwareText, switchlabCommit } from './provenance.ts';
import { appendToJournal } from './resume/journal.ts';
import { LiveReport } from './resume/live-report.ts';
import { hashOfTargets, reopenRun } from './resume/resume.ts';
import { RunResults } from './resume/run-results.ts';
import { withBaselineComparison } from '../published/compare.ts';
import { gateTag, plannedFaultsOf } from '../report/gate-faults.ts';
import { lossOf } from '../report/loss.ts';
import { describeScenarios } from './selection/describe.ts';
import { endingChoiceOf, scenarioLocationKey } from '../../lab/settings/endings.ts';
import { assertValidRequest, type ConformanceRequest, effectiveTagExpression, targetListsOf } from './request.ts';
import { findResumedScenarios } from './resume/selection.ts';
import { ScenarioRunnerProcess } from './runner/runner.ts';
import type { Screen } from './output/screen.ts';
import { assignSameEnding, eligibleForEndings, planEndings } from './selection/ending-plan.ts';
import { buildIssuesOf } from './verdict/expected-failures.ts';
import { patchedIssues, patchSeriesDigest } from '../../lab/targets/build-issues.ts';
import { withDurationsForTarget, expectedPace } from './output/expected-pace.ts';
import { cucumberPathsOf } from '../report/scenarios/scenario-ids.ts';
import { misplacedStepErrors } from './selection/scenario-mistakes.ts';
import {
  guideScenariosToRunFirst,
  lineSuffixPattern,
  planScenarios,
  selectScenarios,
} from './selection/select-scenarios.ts';
import { renderUnmatchedStep } from './steps/wrong-steps.ts';
import { type LockedResultFolder, lockResultFolder } from '../../lab/machine/held-folder.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { assertSimulatable } from '../../lab/host/simulated/build.ts';
import { baselineResults, distributionDigest, isRunFolderBaseline } from './verdict/named-baseline.ts';
import { guideVerdictText } from '../report/outputs/console.ts';

interface ConformanceRunContext {
  readonly stop: AbortSignal;
  readonly screen: Screen;
  readonly verbose: boolean;
  /** Receives the lock on the run's folder, which the caller releases after writing the reports. */
  readonly held: AsyncDisposableStack;
  /** The run's folder, if the caller holds it already. */
  readonly folder?: LockedResultFolder;
  /**
   * True if the caller has already activated the request's Byteman rules. The rules apply to the whole process, so
   * concurrent runs must not change them.
   */
  readonly hasRules?: boolean;
  readonly cutOffMs?: RunSettings['cutOffMs'];
  /** Continue the run that the request names, instead of replacing it. */
  readonly resumes?: boolean;
  /** Called now and then with the report of the run in progress. */
  readonly onProgress?: (report: RunReport, runFolder: string) => void;
}

/**
 * Tests a target with the selected features, and leaves their evidence in the run's folder. If the run is stopped, the
 * report has the results so far. The caller must have started `useWatchedScratchFolder`, which provides the folder for
 * temporary files. Throws `SetupError` if the request cannot be carried out.
 */
export async function runConformance(
  request: ConformanceRequest,
  surroundings: ConformanceRunContext,
): Promise<RunReport> {
  const { stop, screen, verbose, held, resumes = false, onProgress } = surroundings;
  const startedMs = Date.now();
  const { features, target, guest, roles, client, seed, shard, labDefect, fixes } = request;
  const targets = parseTargets(target, guest ?? undefined, roles);
  if (request.isSimulated) assertSimulatable(targets.new, fixes);
  const profile = request.profile ?? targets.defaultProfile;
  const intervals = new Set(Object.values(readProfile(profile).keys).flatMap((keys) => Object.keys(keys)));
  const tags = effectiveTagExpression(request, targets);
  const run = runNameOf(request, targets, startedMs);
  const { features: paths, had } = resumes
    ? await findResumedScenarios(surroundings.folder?.path ?? runFolderOf(run), features, tags)
    : { features, had: null };
  await assertValidRequest({ ...request, features: paths }, targets, tags);
  const selected = await selectScenarios(paths, tags);
  const { parallel, computing } = parallelismOf(request, targets);
  const planned: RunSettings = {
    target: absoluteTargetList(target),
    guest: guest === null ? null : absoluteTargetList(guest),
    roles,
    client,
    profile,
    seed,
    runFolder: surroundings.folder?.path ?? runFolderOf(run),
    toxiproxyUrl: null,
    labDefect,
    computing,
    isSimulated: request.isSimulated,
    skipsEndings: request.skipsEndings,
    cutOffMs: surroundings.cutOffMs,
  };
  // Start the runner first, so that it loads the steps while this process reads the catalogues.
  await using runner = new ScenarioRunnerProcess(planned, stop);
  const assess = createResultAssessor(targets, request);
  const patches = patchedIssues(targets.all, request);
  const buildIssues = buildIssuesOf(targets, request);
  const series = patchSeriesDigest(targets.new, request);
  const { distributionOf } = targets.new;
  const buildDigest = distributionDigest(targets.new);
  const baseline = baselineResults(request, targets);
  const targetHash = hashOfTargets(request, targets);
  const inputs = inputPathsOfRun(request);
  const selection = describeScenarios(selected, await runner.traitsOf(selected), readProfile(profile));
  const hashes = new Map(selection.map((scenario) => [scenarioLocationKey(scenario), scenario.hash]));
  const faults = new Map(
    selection.map((scenario) => [scenarioLocationKey(scenario), plannedFaultsOf(scenario.traits)]),
  );
  // Plan the final restarts before choosing the shard, so that a scenario gets the same ones however the run is split.
  const endings = request.ending
    ? assignSameEnding(selection, request.ending)
    : planEndings(eligibleForEndings(selection, request.tags), seed, intervals);
  // A resumed shard keeps its scenarios, even if the selection would now be split differently.
  const scenarios =
    shard !== null && had !== null
      ? planScenarios(selection.filter(had), null, profile)
      : planScenarios(selection, shard, profile);
  const identities = scenarios.map(scenarioIdentity);
  // A new run starts with an empty folder, so that results of the previous run are not mistaken for its own.
  const folder =
    surroundings.folder ??
    held.use(await (resumes ? lockResultFolder(runFolderOf(run), inputs) : lockAndEmptyRunFolder(run, inputs)));
  const runFolder = folder.path;
  await reapOrphans();
  const earlier = resumes ? reopenRun(folder, targetHash, scenarios) : null;
  appendToJournal(runFolder, {
    part: {
      request: { ...request, name: run },
      targetHash,
      startedMs,
      selected: identities,
      hashes: Object.fromEntries(hashes),
    },
  });
  const results = new RunResults(assess, runFolder);
  for (const entry of earlier?.results ?? []) results.add(entry);
  const unfinished = () => scenarios.filter((scenario) => !results.has(scenario));
  if (earlier !== null) screen.say(resumingText(scenarios.length - unfinished().length, earlier.outdated));
  const versions: Record<string, string> = {
    node: process.version,
    ...targets.versions,
    ...stockClientVersions(client),
    ...(fixes === undefined ? {} : { fixes: fixes.join(', ') }),
  };
  const commit = switchlabCommit();
  using live = new LiveReport(() => onProgress?.(reportSoFar(), runFolder));
  try {
    if (scenarios.length > 0) await runUnfinished();
  } catch (thrown) {
    await reapOrphans();
    if (!stop.aborted) throw thrown;
  }
  return reportSoFar();

  function reportSoFar(): RunReport {
    const left = unfinished().length;
    return {
      schema: reportSchemaVersion,
      run,
      target,
      guest: planned.guest,
      roles: { ...roles, ...(client === null ? {} : { client: maskSecretsInCommand(client) }) },
      ...(Object.keys(targets.titles).length === 0 ? {} : { titles: targets.titles }),
      ...(labDefect === null ? {} : { labDefect }),
      ...(fixes === undefined ? {} : { fixes }),
      ...(patches.length === 0 ? {} : { patches }),
      ...(series && { series }),
      ...(buildDigest && { buildDigest }),
      ...(distributionOf && { distributionOf }),
      ...(request.knownFailing && { knownFailing: request.knownFailing }),
      ...(buildIssues && { buildIssues }),
      ...(request.failOn && { failOn: request.failOn }),
      ...(request.baseline && { baseline: request.baseline }),
      ...(request.ending && { ending: request.ending }),
      ...(request.skipsEndings && { skipsEndings: true }),
      ...(request.isSimulated && { simulated: true }),
      profile,
      seed,
      selection: { features, tags: request.tags },
      shard,
      selected: identities,
      startedMs: earlier?.startedMs ?? startedMs,
      durationMs: (earlier?.durationMs ?? 0) + Date.now() - startedMs,
      hardware: hardwareText(),
      versions,
      scenarios: withBaselineComparison(results.all(), baseline, buildIssues).map((result) =>
        Object.assign({}, result, { loss: lossOf(result) }),
      ),
      ...(left === 0 ? {} : { left }),
    };
  }

  async function runUnfinished(): Promise<void> {
    if (!surroundings.hasRules) await untilAborted(preparePatchesAndRules(targets.all, request), stop);
    if (fixes !== undefined) screen.say(`Applied fixes: ${fixes.join(', ')}.`);
    if (patches.length > 0) screen.say(`Patched in the source: ${patches.join(', ')}.`);
    const { wrong, asked } = await runner.check({ paths: cucumberPathsOf(scenarios) });
    if (wrong.length > 0) throw new SetupError(wrong.map(renderUnmatchedStep).join('\n'));
    const misfits = misplacedStepErrors(scenarios);
    if (misfits.length > 0) throw new SetupError(misfits.join('\n'));
    const lacking = await unmetPrerequisitesText(asked, targets);
    if (lacking !== null) screen.say(lacking);
    await using linkServer = await prepareHost({ targets, scenarios: unfinished(), request, runFolder, stop });
    screen.say(linkServer?.text ?? 'Servers, network, disks and time are simulated.');
    if (linkServer?.name) versions.links = linkServer.name;
    const settings: RunSettings = { ...planned, runFolder, endings, toxiproxyUrl: linkServer?.url ?? null };
    const shown = { ...settings, client: client && maskSecretsInCommand(client) };
    writeFileSync(path.join(runFolder, 'settings.json'), `${JSON.stringify(shown, null, 1)}\n`);
    if (unfinished().length > 0) {
      await runBatch(settings, withDurationsForTarget(unfinished(), targets.defaultProfile, request));
      // A runner that fails early leaves scenarios that never ended. They are reported as inconclusive, and are not in
      // the journal, so a resumed run tries them again.
      const all = readScenarioResults(path.join(runFolder, cucumberMessagesFile));
      if (all.length === 0)
        throw new Error('The feature runner crashed before its first scenario; see its output above.');
      for (const result of all) if (!results.has(result)) results.add({ result, isRerun: false });
    }
    if (!request.confirm) return;
    await confirmFailures(results.all(), {
      play: (some) => {
        screen.say(`Rerunning failures one at a time: ${countWithNoun(some.length, 'scenario')}`);
        const expected = some.map((scenario) => Object.assign({}, scenario, { seconds: scenario.durationMs / 1000 }));
        return runBatch({ ...settings, computing: 1, isRerun: true }, expected);
      },
      say: (line) => screen.say(line),
      unsettled: reportSoFar().scenarios.filter(
        ({ published }) => request.failOn?.includes('new') && published?.change === 'larger-loss',
      ),
    });
  }

  /** Runs scenarios, and records each result as it arrives. Reruns go one at a time, with the same seed. */
  async function runBatch(
    settings: RunSettings,
    some: readonly (NamedScenario & ScenarioWithDuration)[],
  ): Promise<ScenarioResult[]> {
    const isRerun = settings.isRerun ?? false;
    const places = isRerun ? 1 : parallel;
    const ended: ScenarioResult[] = [];
    const pace = expectedPace(some, { places, computing: settings.computing, cores: availableParallelism() });
    using progress = new RunProgress(some, { screen, places, pace, verbose, isRerun });
    if (!isRerun) screen.say(progress.plan());
    const guideLeft = new Set(
      guideScenariosToRunFirst(scenarios)
        .filter((scenario) => !results.has(scenario))
        .map(scenarioLocationKey),
    );
    if (guideLeft.size > 0)
      screen.say(`The deployment guide comes first, with ${countWithNoun(guideLeft.size, 'scenario')}.`);
    const order = {
      selected: { paths: cucumberPathsOf(some), first: [...guideLeft] },
      // Start no more threads than scenarios: each takes a second or two to load the steps.
      parallel: Math.min(places, some.length),
      settings: { ...settings, workerSeconds: progress.secondsLeft() },
      messages: path.join(runFolder, isRerun ? rerunMessagesFile : cucumberMessagesFile),
    };
    await runner.run(order, (event) => {
      if (event.what !== 'ended') return progress.onEvent(event);
      const { what, scenario } = event;
      // Discard the result, because the interruption itself may have ended the scenario.
      if (stop.aborted) return;
      const entry = {
        result: {
          ...scenario,
          savesChecks: true as const,
          judge: judgeVersion,
          ...(request.skipsEndings ? {} : { plannedEnding: endingChoiceOf(endings[scenarioLocationKey(scenario)]) }),
          ...(scenario.tags.includes(gateTag) ? { plannedFaults: faults.get(scenarioLocationKey(scenario)) } : {}),
          hash: hashes.get(scenarioLocationKey(scenario)),
          ...(commit === null ? {} : { commit }),
        },
        isRerun,
      };
      ended.push(results.add(entry));
      appendToJournal(runFolder, { ...entry, result: { ...entry.result, messages: ended.at(-1)!.messages } });
      progress.onEvent({ what, scenario: ended.at(-1)! });
      if (guideLeft.delete(scenarioLocationKey(scenario)) && guideLeft.size === 0)
        screen.say(
          `\n${guideVerdictText(reportSoFar())}\nThe other scenarios follow, and can still change this verdict.\n`,
        );
      live.noteResult();
    });
    // A scenario that hung leaves its processes behind when its thread exits.
    await reapOrphans();
    return ended;
  }
}

function resumingText(kept: number, outdated: number): string {
  const changed =
    outdated === 0
      ? ''
      : ` Not kept, because the scenario or its files have changed since: ${countWithNoun(outdated, 'result')}.`;
  return `Resuming with ${countWithNoun(kept, 'result')}.${changed}`;
}

/** Returns the absolute paths that a run reads. None of them may be inside the run's folder. */
export function inputPathsOfRun(request: ConformanceRequest): string[] {
  const features = request.isGenerated ? [] : request.features;
  return [
    ...features.map((feature) => path.resolve(projectRoot, feature.replace(lineSuffixPattern, ''))),
    ...targetListsOf(request).flatMap(pathsOfTargets),
    ...(isRunFolderBaseline(request.baseline) ? [request.baseline] : []),
    ...(request.knownFailing === undefined ? [] : [request.knownFailing.file]),
  ];
}

export function runNameOf({ name, target }: ConformanceRequest, { titles }: Targets, startedMs: number): string {
  const title = targetDisplayNames(target, titles)
    .join(',')
    .replaceAll(/[^\w.-]+/g, '_');
  return name ?? `${new Date(startedMs).toISOString().replaceAll(/[:.]/g, '-')}-${title}`;
}

/** How many scenarios run in parallel, and how many of those may be CPU-bound. */
export function parallelismOf(
  { parallel }: Pick<ConformanceRequest, 'parallel'>,
  { defaultProfile }: Targets,
): { parallel: number; computing: number } {
  if (parallel !== null) return { parallel, computing: parallel };
  // One scenario per core for JVMs: with more, a booting JVM can stall for so long that brokers are declared dead.
  // The reference server mostly waits, so it gets more.
  if (defaultProfile !== 'compressed') return { parallel: availableParallelism(), computing: availableParallelism() };
  // Polls, heartbeats and traffic continue while a scenario waits for the CPU, so still more parallelism would cost
  // more in total.
  return { parallel: availableParallelism() + 5, computing: availableParallelism() + 3 };
}
