import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { prepareTargets } from '../../lab/cluster/prepare-targets.ts';
import { untilAborted } from '../../lab/machine/interrupts.ts';
import { reapOrphans } from '../../lab/machine/process-registry.ts';
import { startLinkServer } from '../../lab/network/link-server.ts';
import { SetupError } from '../../base/errors.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import type { RunSettings } from '../../lab/settings/run-settings.ts';
import { absoluteTargets, parseTargets, type Targets, pathsOfTargets } from '../../lab/targets/targets.ts';
import { messagesAgainFile, messagesFile, readScenarioResults } from '../report/messages.ts';
import { withTitles } from '../report/text/report-name.ts';
import { byFileAndLine, type NamedScenario } from '../report/scenarios/scenario-names.ts';
import { reportSchema, type RunReport, type ScenarioResult } from '../report/types.ts';
import { counted } from '../../base/text/units.ts';
import { stockClientVersions } from '../../lab/stock-clients/stock-client.ts';
import { unmetPrerequisitesText } from './prerequisites.ts';
import { confirmFailures } from './confirm.ts';
import { holdRunFolder } from './finish.ts';
import { assessorOf } from './assess-results.ts';
import { RunProgress } from './progress.ts';
import { assertValidRequest, type ConformanceRequest, tagsOf } from './request.ts';
import { Runner } from './runner.ts';
import type { Screen } from './screen.ts';
import { planEndings } from './ending-plan.ts';
import { pathsOf } from '../report/scenarios/scenario-ids.ts';
import { planScenarios, selectScenarios } from './select-scenarios.ts';
import { renderUnmatchedStep } from './wrong-steps.ts';
import type { AsyncDisposableStack } from '../../base/disposable-stack.ts';
import { createScratch, removeOwned } from '../../lab/machine/ownership.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

interface Outcome {
  readonly report: RunReport;
  /** The scenarios that had not finished when the run was stopped. They are not in the report. */
  readonly left: readonly NamedScenario[];
}

interface Surroundings {
  readonly stop: AbortSignal;
  readonly screen: Screen;
  readonly verbose: boolean;
  /** Receives the lock on the run's folder, which the caller releases after writing the reports. */
  readonly held: AsyncDisposableStack;
}

/**
 * Tests a target with the selected features, and leaves their evidence in the run's folder. The caller must have
 * started `watchedScratch`, which provides the folder for temporary files. Throws `SetupError` if the request cannot be
 * carried out.
 */
export async function runConformance(
  request: ConformanceRequest,
  { stop, screen, verbose, held }: Surroundings,
): Promise<Outcome> {
  const startedMs = Date.now();
  const { features, target, guest, roles, client, seed, shard, labDefect } = request;
  const targets = parseTargets(target, guest ?? undefined, roles);
  const profile = request.profile ?? targets.defaultProfile;
  const intervals = new Set(Object.values(readProfile(profile).keys).flatMap((keys) => Object.keys(keys)));
  const tags = tagsOf(request, targets);
  await assertValidRequest(request, targets, tags);
  const selection = await selectScenarios(features, tags);
  // Before the shard is chosen, so that a scenario has the same ending however the run is split.
  const endings = planEndings(selection, seed, intervals);
  const assess = assessorOf(targets);
  const run = request.name ?? ownName(startedMs, withTitles(target, targets.titles).join(','));
  // A named run starts with an empty folder, so that results of the previous run are not mistaken for its own.
  const { path: runFolder } = held.use(await holdRunFolder(run, inputsOf(request)));
  await reapOrphans();
  const { parallel, computing } = parallelismOf(request, targets);
  const planned: RunSettings = {
    target: absoluteTargets(target),
    guest: guest === null ? null : absoluteTargets(guest),
    roles,
    client,
    profile,
    seed,
    runFolder,
    toxiproxyUrl: null,
    labDefect,
    computing,
    endings,
    skipsEndings: request.skipsEndings,
  };
  const messages = path.join(runFolder, messagesFile);
  const scenarios = planScenarios(selection, shard, profile);
  let stoppedMs = Number.POSITIVE_INFINITY;
  const versions: Record<string, string> = {
    node: process.version,
    ...targets.versions,
    ...stockClientVersions(client),
  };
  const noteStop = () => (stoppedMs = Date.now());
  stop.addEventListener('abort', noteStop, { once: true });
  const results = scenarios.length === 0 ? [] : await play().catch(endedBefore);
  stop.removeEventListener('abort', noteStop);
  const left = scenarios.filter((one) => !results.some((result) => byFileAndLine(one, result) === 0));
  const report: RunReport = {
    schema: reportSchema,
    run,
    target,
    guest: planned.guest,
    roles: { ...roles, ...(client === null ? {} : { client }) },
    ...(Object.keys(targets.titles).length === 0 ? {} : { titles: targets.titles }),
    ...(labDefect === null ? {} : { labDefect }),
    profile,
    seed,
    selection: { features, tags: request.tags },
    shard,
    startedMs,
    durationMs: Date.now() - startedMs,
    versions,
    scenarios: results.sort(byFileAndLine),
    ...(left.length === 0 ? {} : { left: left.length }),
  };
  return { report, left };

  async function play(): Promise<ScenarioResult[]> {
    const selected = { paths: pathsOf(scenarios), tags };
    await using runner = new Runner(planned, stop);
    const { wrong, asked } = await runner.check(selected);
    if (wrong.length > 0) throw new SetupError(wrong.map(renderUnmatchedStep).join('\n'));
    const lacking = await unmetPrerequisitesText(asked, targets);
    if (lacking !== null) screen.say(lacking);
    await using linkServer = await startLinkServer({ runFolder, stop });
    screen.say(linkServer.text);
    if (linkServer.name !== null) versions.links = linkServer.name;
    await untilAborted(prepareTargets(targets.all), stop);
    const settings: RunSettings = { ...planned, toxiproxyUrl: linkServer.url };
    writeFileSync(path.join(runFolder, 'settings.json'), `${JSON.stringify(settings, null, 1)}\n`);
    {
      using progress = new RunProgress(scenarios, { screen, places: parallel, verbose, assess: assessOne });
      screen.say(progress.plan());
      // Start no more threads than scenarios: each takes a second or two to load the steps.
      const threads = Math.min(parallel, scenarios.length);
      await runner.run({ selected, parallel: threads, settings, messages }, (message) => progress.onEvent(message));
    }
    // A scenario that hung leaves its processes behind when its thread exits.
    await reapOrphans();
    const results = readScenarioResults(messages);
    // At least one scenario was selected, so no results means that the runner crashed.
    if (results.length === 0)
      throw new Error('The feature runner crashed before its first scenario; see its output above.');
    const assessed = assess(results, runFolder);
    if (!request.confirm) return assessed;
    return await confirmFailures(assessed, {
      play: (some) => runAgain(runner, settings, some),
      say: (line) => screen.say(line),
    });
  }

  /**
   * Reruns scenarios one at a time with the same seed. Each one's evidence goes into a subfolder of its first run's.
   */
  async function runAgain(
    runner: Runner,
    settings: RunSettings,
    some: readonly ScenarioResult[],
  ): Promise<ScenarioResult[]> {
    const folder = path.join(runFolder, 'again');
    createScratch(folder);
    const again = { ...settings, runFolder: folder, computing: 1 };
    const order = { selected: { paths: pathsOf(some), tags }, parallel: 1, settings: again };
    const ended: ScenarioResult[] = [];
    screen.say(`Rerunning failures one at a time: ${counted(some.length, 'scenario')}`);
    {
      const expected = some.map(({ uri, line, durationMs }) => ({ uri, line, seconds: durationMs / 1000 }));
      using progress = new RunProgress(expected, {
        screen,
        places: 1,
        verbose: true,
        assess: (one) => assess([one], folder)[0]!,
      });
      await runner.run({ ...order, messages: path.join(runFolder, messagesAgainFile) }, (message) => {
        progress.onEvent(message);
        if (message.what === 'ended') ended.push(message.scenario);
      });
    }
    await reapOrphans();
    const assessed = assess(ended, folder).map((result) => {
      if (result.evidence === null) return result;
      const evidence = path.posix.join(result.evidence, 'again');
      mkdirSync(path.join(runFolder, result.evidence), { recursive: true });
      renameSync(path.join(folder, result.evidence), path.join(runFolder, evidence));
      return Object.assign({}, result, { evidence });
    });
    removeOwned(folder, 'private');
    return assessed;
  }

  /** Applies known issues to a single result, so that live progress does not show them as failures. */
  function assessOne(result: ScenarioResult): ScenarioResult {
    return assess([result], runFolder)[0]!;
  }

  /** If the run was stopped, returns the results that had finished by then. Otherwise rethrows. */
  async function endedBefore(thrown: unknown): Promise<ScenarioResult[]> {
    await reapOrphans();
    if (!stop.aborted) throw thrown;
    const ended = readScenarioResults(messages).filter(
      ({ startedMs, durationMs }) => durationMs > 0 && startedMs + durationMs < stoppedMs,
    );
    return assess(ended, runFolder);
  }
}

function inputsOf({ features, target, guest, roles }: ConformanceRequest): string[] {
  const lists = [target, ...(guest === null ? [] : [guest]), ...Object.values(roles)];
  return [
    ...features.map((one) => path.resolve(projectRoot, one.replace(/(:\d+)+$/, ''))),
    ...lists.flatMap(pathsOfTargets),
  ];
}

function ownName(startedMs: number, target: string): string {
  return `${new Date(startedMs).toISOString().replaceAll(/[:.]/g, '-')}-${target.replaceAll(/[^\w.-]+/g, '_')}`;
}

/** How many scenarios run in parallel, and how many of those may be CPU-bound. */
export function parallelismOf(
  { parallel }: Pick<ConformanceRequest, 'parallel'>,
  { defaultProfile }: Targets,
): { parallel: number; computing: number } {
  if (parallel !== null) return { parallel, computing: parallel };
  // One scenario per core for JVMs: with more, a booting JVM can stall for so long that brokers are declared dead.
  // Switchlab's own server mostly waits, so it gets more.
  if (defaultProfile !== 'compressed') return { parallel: availableParallelism(), computing: availableParallelism() };
  // Polls, heartbeats and traffic continue while a scenario waits for the CPU, so still more parallelism would cost
  // more in total.
  return { parallel: availableParallelism() + 5, computing: availableParallelism() + 3 };
}
