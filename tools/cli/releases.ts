import { major, valid } from 'semver';
import { configurationNotes } from '../model/comparison/notes.ts';
import { currentEvents } from '../model/comparison/records.ts';
import { configurationNames, configurations } from '../model/comparison/configurations.ts';
import { countOutageEvents } from '../model/comparison/figures.ts';
import { evidenceOf } from '../model/known-issues/evidence.ts';
import {
  type Advice,
  adviceFor,
  type UpgradeGoal,
  upgradeGoals,
  runningRelease,
} from '../operate/doctor/releases/advice.ts';
import {
  adviceText,
  hazardCountsText,
  canRehearse,
  unknownReleaseText,
} from '../operate/doctor/releases/advice-text.ts';
import { hazardChangesFromCurrent } from '../operate/doctor/releases/hazard-changes.ts';
import { hazardsOf } from '../operate/doctor/releases/hazards.ts';
import { type MeasuredLayout, rankMeasuredReleases } from '../model/known-issues/failovers.ts';
import { renderIssues } from '../operate/doctor/output/render-issues.ts';
import { clusterFilesText, incompleteCheckText, notCheckedLines } from '../operate/doctor/output/not-checked.ts';
import { defaultVersion, readDeployment } from '../model/deployment/read/read-deployment.ts';
import { renderHazards, renderReleases } from '../operate/doctor/output/render-releases.ts';
import { addUnresolvedToUnchecked } from '../operate/doctor/unresolved-values.ts';
import { SetupError } from '../base/errors.ts';
import type { Deployment } from '../model/deployment/deployment.ts';
import { shellQuoted, switchlabCommand } from '../base/text/own-command.ts';
import { type NextStep, resultText } from '../base/text/result.ts';
import { exitCodeOf, type Verdict } from '../base/verdict.ts';
import { wrapWithIndent } from '../base/text/wrap.ts';
import { samplePath, userWorkingFolder } from '../base/paths/user-folder.ts';
import { runWithExitCode, createCommandParser } from './program.ts';
import { describeFolderHosts } from '../model/deployment/read/folder-hosts.ts';
import { hostOption, hostsByFolderOption } from './options/host-options.ts';

interface Options {
  readonly from?: string;
  readonly goal?: UpgradeGoal;
  readonly host?: string[];
  readonly hostsByFolder?: boolean;
  readonly all?: boolean;
  readonly json?: boolean;
}

/**
 * The advice for one cluster. If `isFromUnknown` is true, the running release is unknown, and `from` only determines
 * where the list of releases starts.
 */
type Answer = Advice & { readonly isFromUnknown: boolean };

function releases(
  given: readonly string[],
  { from: typed, goal, host = [], hostsByFolder, all, json }: Options,
): Verdict {
  const named = typed === undefined ? undefined : valid(typed);
  if (named === null) throw new SetupError(`--from takes a release such as 5.3.3, not "${typed}".`);
  if (goal !== undefined && !upgradeGoals.includes(goal))
    throw new SetupError(`--goal takes ${upgradeGoals.join(' or ')}, not "${goal}".`);
  const defaultSample =
    given.length > 0 ? undefined : defaultSamples[major(named ?? defaultVersion) < 5 ? 'old' : 'new'];
  const paths = defaultSample === undefined ? given : [samplePath(defaultSample.sample) || '.'];
  const sample = switchlabCommand('releases', `${samplePath('production')} --from 5.5.1`);
  const request = {
    base: userWorkingFolder(),
    paths,
    versions: [named ?? []].flat(),
    hosts: host,
    hostsByFolder,
    sample,
  };
  const { deployment, clusters, leftOut } = addUnresolvedToUnchecked(readDeployment(request));
  const answerFor = (cluster: Deployment) => {
    const running = named ?? runningRelease(cluster);
    const from = running ?? defaultVersion;
    const found = adviceFor(cluster, from, goal ?? (defaultSample && 'controller-mode'));
    if (found === null) throw new SetupError(`Switchlab knows no release from ${from} on.`);
    const advice: Answer = { ...found, isFromUnknown: running === null };
    const assumed = [defaultSample?.text ?? [], running === null ? `You run ${from} (--from).` : []].flat();
    return { cluster, advice, assumed, files: cluster.files.map(({ path }) => path) };
  };
  const withBrokers = clusters.filter(({ brokers }) => brokers.length > 0);
  const whole = answerFor(deployment);
  const separate = withBrokers.length > 1 ? withBrokers.map(answerFor) : [];
  const agree =
    new Set([whole, ...separate].map(({ advice, assumed }) => [adviceText(advice), assumed].join())).size === 1;
  const answers = agree ? [whole] : separate;
  const isGeneral = defaultSample !== undefined && named === undefined;
  const lacksRelease = !isGeneral && answers.some(({ advice }) => advice.isFromUnknown);
  const verdict: Verdict = { outcome: lacksRelease || leftOut.length > 0 ? 'undecided' : 'passed' };
  if (json) {
    const each = separate.map(({ files, advice, assumed }) => Object.assign({ files, assumed }, jsonOf(advice)));
    const result = {
      outcome: verdict.outcome,
      ...jsonOf(whole.advice),
      assumed: whole.assumed,
      leftOut,
      clusters: agree ? undefined : each,
      choices: choicesJson(),
    };
    console.log(JSON.stringify(result, null, 1));
    return verdict;
  }
  const columns = Math.max(60, process.stdout.isTTY ? process.stdout.columns : 120);
  const screenOf = ({ cluster, advice, assumed, files }: typeof whole) =>
    [
      ...(agree ? [] : [`The cluster of ${clusterFilesText(files)}:`, wrapWithIndent(verdictOf(advice), columns, '')]),
      ...(advice.isFromUnknown ? [] : [renderReleases(advice, columns, assumed)]),
      ...(advice.isFromUnknown && defaultSample !== undefined ? [`Assumed: ${defaultSample.text}`] : []),
      ...describeFolderHosts(cluster.files),
      ...(all || advice.isFromUnknown ? ['', renderHazards(hazardsOf(advice.releases), columns)] : []),
      ...(all && !advice.isFromUnknown ? [renderIssues(advice, columns)] : []),
    ]
      .join('\n')
      .trimStart();
  const input = [
    ...given,
    ...host.flatMap((hostName) => ['--host', hostName]),
    ...(hostsByFolder ? ['--hosts-by-folder'] : []),
  ];
  const answer = agree ? verdictOf(whole.advice) : 'These clusters have different hazards, which are above.';
  const headline = isGeneral ? 'No release is known to be safe. docs/analysis.md lists the gravest bugs.' : answer;
  const result = {
    details: [...answers.map(screenOf), notCheckedLines(leftOut).join('\n')],
    verdict: leftOut.length === 0 ? headline : `${headline} ${incompleteCheckText(leftOut.length)}`,
    notTested: ['your cluster', 'real power cuts', 'several faults at once'],
    next: nextStep(whole.advice, defaultSample === undefined && agree ? input.map(shellQuoted).join(' ') : null),
  };
  console.log(resultText(result, process.stdout));
  return verdict;
}

const verdictOf = (advice: Answer) => (advice.isFromUnknown ? unknownReleaseText() : hazardCountsText(advice));

/**
 * Returns the command to suggest after the result.
 * @param input the arguments that name the user's cluster, or null unless the user named exactly one
 */
function nextStep(advice: Answer, input: string | null): NextStep {
  if (input === null || advice.isFromUnknown)
    return [
      'Name the files of one cluster, and its release:',
      switchlabCommand('releases', `${input ?? 'conf/'} --from <version>`),
    ];
  if (!canRehearse(advice))
    return ['List every release and issue:', switchlabCommand('releases', `${input} --from ${advice.from} --all`)];
  const goal: UpgradeGoal = advice.controllerMode === 'entered' ? 'controller-mode' : 'new-release';
  return [
    'Add --all for every release and issue. rehearse tests an upgrade to any release, for example:',
    switchlabCommand('rehearse', `${input} --from ${advice.from} --to ${advice.target.version} --goal ${goal}`),
  ];
}

/** Returns the JSON for those configurations of the comparison that have notes. */
function choicesJson() {
  const notesById = configurationNotes();
  const ids = configurationNames.filter((id) => id in notesById);
  return ids.map((id) => {
    const { name, cost, risk, trial } = notesById[id]!;
    return {
      need: name,
      run: id,
      configuration: configurations[id],
      cost,
      risk,
      trial,
      simulated: countOutageEvents(currentEvents(id, 'simulated')),
      real: countOutageEvents(currentEvents(id, 'namespaces')),
    };
  });
}

/** The sample configurations that are used when the user names no files. */
const defaultSamples = {
  old: { sample: 'production-4.9', text: 'Pairs with fixed roles, as in configs/samples/production-4.9.' },
  new: { sample: 'production', text: 'Pairs in controller mode, as in configs/samples/production.' },
} as const;

function jsonOf(advice: Answer) {
  const listed = advice.releases.map((release) => {
    const { version, hits, settings, layout } = release;
    const issues = hits.map(({ issue, isConditional }) => ({
      id: issue.id,
      title: issue.title,
      harm: issue.harm,
      trigger: issue.trigger ?? null,
      onlyIf: isConditional ? issue.usage!.condition : null,
      evidence: evidenceOf(issue).level,
    }));
    const { added, removed } = hazardChangesFromCurrent(release);
    return {
      version,
      settings,
      issues,
      adds: added.map(({ id }) => id),
      removes: removed.map(({ id }) => id),
      failovers: layout === undefined ? null : (failoversOf(version, layout) ?? null),
    };
  });
  const { version: take, settings, migrations } = advice.target;
  return {
    take,
    settings,
    migrations,
    dataKeys: advice.dataKeys,
    advice: advice.isFromUnknown ? unknownReleaseText() : adviceText(advice),
    hazards: hazardsOf(advice.releases),
    releases: listed,
  };
}

/**
 * Returns the failovers that the lab measured on this release. If not every kind of event was measured for the user's
 * layout, it returns those of another layout.
 */
function failoversOf(version: string, layout: MeasuredLayout | null) {
  const ofRelease = rankMeasuredReleases().filter(({ release }) => release === version);
  return ofRelease.find((choice) => choice.layout === layout && choice.isLongLived) ?? ofRelease[0];
}

await createCommandParser('releases')
  .description(
    'Says which hazards the newest release adds and removes for your files, the gravest first, with their remedies. It advises no release.',
  )
  .argument('[paths...]', 'configuration files or folders, as for doctor (default with --from: a sample with pairs)')
  .option('--from <version>', "the current release (default: that of the files' image or folder)")
  .option(
    '--goal <name>',
    `${upgradeGoals.join(' or ')} (default: controller-mode if the files have controllers that no broker uses yet)`,
  )
  .option(...hostOption)
  .option(...hostsByFolderOption)
  .option('--all', 'list every release and issue, also those that were only read in the source')
  .option('--json', 'print the result as JSON; clusters that have different hazards are also listed under "clusters"')
  .addHelpText(
    'after',
    '\nExit codes: 0 the releases were compared, 2 your release is unknown or an input was not read, 3 usage error.',
  )
  .action((paths: string[], options: Options) => runWithExitCode(() => exitCodeOf(releases(paths, options))))
  .parseAsync();
