import { major, valid } from 'semver';
import { advisedChoices } from '../model/comparison/choices.ts';
import { configurations } from '../model/comparison/configurations.ts';
import { tallyOf } from '../model/comparison/figures.ts';
import { renderChoices } from '../operate/doctor/output/render-choices.ts';
import { evidenceOf } from '../model/known-issues/evidence.ts';
import { type Advice, adviceFor, type Goal, goals, runningRelease } from '../operate/doctor/releases/advice.ts';
import {
  adviceText,
  answerText,
  canRehearse,
  changesOf,
  unknownReleaseText,
} from '../operate/doctor/releases/advice-text.ts';
import { hazardsOf } from '../operate/doctor/releases/hazards.ts';
import { type Layout, measuredChoices } from '../model/known-issues/failovers.ts';
import { renderIssues } from '../operate/doctor/output/render-issues.ts';
import { filesText, incompleteText, notCheckedLines } from '../operate/doctor/output/not-checked.ts';
import { defaultVersion, readDeployment } from '../model/deployment/read/read-deployment.ts';
import { renderHazards, renderReleases } from '../operate/doctor/output/render-releases.ts';
import { withUnresolved } from '../operate/doctor/unresolved-values.ts';
import { SetupError } from '../base/errors.ts';
import type { Deployment } from '../model/deployment/deployment.ts';
import { shellQuoted, switchlabCommand } from '../base/text/own-command.ts';
import { type NextStep, resultText } from '../base/text/result.ts';
import { wrap } from '../base/text/wrap.ts';
import { samplePath, userFolder } from '../base/paths/user-folder.ts';
import { runWithExitCode, createProgram } from './program.ts';
import { folderHostsLines } from '../model/deployment/read/folder-hosts.ts';
import { hostOption, hostsByFolderOption } from './options/host-options.ts';

interface Options {
  readonly from?: string;
  readonly goal?: Goal;
  readonly host?: string[];
  readonly hostsByFolder?: boolean;
  readonly all?: boolean;
  readonly json?: boolean;
}

function releases(
  given: readonly string[],
  { from: typed, goal, host = [], hostsByFolder, all, json }: Options,
): string {
  const named = typed === undefined ? undefined : valid(typed);
  if (named === null) throw new SetupError(`--from takes a release such as 5.3.3, not "${typed}".`);
  if (goal !== undefined && !goals.includes(goal))
    throw new SetupError(`--goal takes ${goals.join(' or ')}, not "${goal}".`);
  const standIn = given.length > 0 ? undefined : standIns[major(named ?? defaultVersion) < 5 ? 'old' : 'new'];
  const paths = standIn === undefined ? given : [samplePath(standIn.sample) || '.'];
  const sample = switchlabCommand('releases', samplePath('production'));
  const request = { base: userFolder(), paths, versions: [named ?? []].flat(), hosts: host, hostsByFolder, sample };
  const { deployment, clusters, leftOut } = withUnresolved(readDeployment(request));
  const answerFor = (cluster: Deployment) => {
    const running = named ?? runningRelease(cluster);
    const from = running ?? defaultVersion;
    const found = adviceFor(cluster, from, goal ?? (standIn && 'controller-mode'));
    if (found === null) throw new SetupError(`Switchlab knows no release from ${from} on.`);
    const advice = { ...found, isFromUnknown: running === null };
    const assumed = [standIn?.text ?? [], running === null ? `You run ${from} (--from).` : []].flat();
    return { cluster, advice, assumed, files: cluster.files.map(({ path }) => path) };
  };
  const withBrokers = clusters.filter(({ brokers }) => brokers.length > 0);
  const whole = answerFor(deployment);
  const separate = withBrokers.length > 1 ? withBrokers.map(answerFor) : [];
  const agree =
    new Set([whole, ...separate].map(({ advice, assumed }) => [adviceText(advice), assumed].join())).size === 1;
  const answers = agree ? [whole] : separate;
  if (json) {
    const each = separate.map(({ files, advice, assumed }) => Object.assign({ files, assumed }, jsonOf(advice)));
    const result = {
      ...jsonOf(whole.advice),
      assumed: whole.assumed,
      leftOut,
      clusters: agree ? undefined : each,
      choices: choicesJson(),
    };
    return JSON.stringify(result, null, 1);
  }
  const columns = Math.max(60, process.stdout.isTTY ? process.stdout.columns : 120);
  const screenOf = ({ cluster, advice, assumed, files }: typeof whole) =>
    [
      ...(agree ? [] : [`The cluster of ${filesText(files)}:`, wrap(verdictOf(advice), columns, '')]),
      ...(advice.isFromUnknown ? [] : [renderReleases(advice, columns, assumed)]),
      ...(advice.isFromUnknown && standIn !== undefined ? [`Assumed: ${standIn.text}`] : []),
      ...folderHostsLines(cluster.files),
      ...(all || advice.isFromUnknown ? ['', renderHazards(hazardsOf(advice.releases), columns)] : []),
      ...(all && !advice.isFromUnknown ? [renderIssues(advice, columns)] : []),
    ]
      .join('\n')
      .trimStart();
  const isGeneral = standIn !== undefined && named === undefined;
  const screens = [
    ...(isGeneral && !all ? [] : answers.map(screenOf)),
    ...(isGeneral || all ? [renderChoices(columns)] : []),
  ];
  const input = [...given, ...host.flatMap((one) => ['--host', one]), ...(hostsByFolder ? ['--hosts-by-folder'] : [])];
  const answer = agree ? verdictOf(whole.advice) : 'These clusters need different advice, which is above.';
  const result = {
    details: [...screens, notCheckedLines(leftOut).join('\n')],
    verdict: isGeneral ? 'No release is known to be safe. Choose a row above by what you need.' : answer,
    evidence: leftOut.length === 0 ? [] : [incompleteText(leftOut.length)],
    notTested: ['your cluster', 'real power cuts', 'several faults at once'],
    next: nextStep(whole.advice, standIn === undefined && agree ? input.map(shellQuoted).join(' ') : null),
  };
  return resultText(result, process.stdout);
}

const verdictOf = (advice: Advice) => (advice.isFromUnknown ? unknownReleaseText() : answerText(advice));

/** @param input the arguments that name the user's one cluster */
function nextStep(advice: Advice, input: string | null): NextStep {
  if (input === null || advice.isFromUnknown)
    return [
      'Name the files of one cluster, and its release:',
      switchlabCommand('releases', `${input ?? 'conf/'} --from <version>`),
    ];
  if (!canRehearse(advice))
    return ['Add --all for every release and issue, or compare the modes:', switchlabCommand('releases')];
  const goal: Goal = advice.controllerMode === 'entered' ? 'controller-mode' : 'new-release';
  return [
    'Add --all for every mode, release and issue, or rehearse the move:',
    switchlabCommand('rehearse', `${input} --from ${advice.from} --to ${advice.best.version} --goal ${goal}`),
  ];
}

function choicesJson() {
  return advisedChoices().map(({ need, advised: { id, cost, risk, trial, simulated, real }, rivals }) => ({
    need: need.en,
    run: id,
    configuration: configurations[id],
    cost: cost.en,
    risk: risk.en,
    trial: trial?.en ?? null,
    simulated: tallyOf(simulated),
    real: tallyOf(real),
    notSeparatedFrom: rivals.map((one) => one.id),
  }));
}

/** The samples that stand in for the user's files. */
const standIns = {
  old: { sample: 'production-4.9', text: 'Pairs with fixed roles, as in configs/samples/production-4.9.' },
  new: { sample: 'production', text: 'Pairs in controller mode, as in configs/samples/production.' },
} as const;

function jsonOf(advice: Advice) {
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
    const { added, removed } = changesOf(release);
    return {
      version,
      settings,
      issues,
      adds: added.map(({ id }) => id),
      removes: removed.map(({ id }) => id),
      failovers: layout === undefined ? null : (failoversOf(version, layout) ?? null),
    };
  });
  const { version: take, settings, migrations } = advice.best;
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

/** The lab's own failovers, which feed no advice. If the user's layout has not had every kind of event, another stands in. */
function failoversOf(version: string, layout: Layout | null) {
  const own = measuredChoices().filter(({ release }) => release === version);
  return own.find((one) => one.layout === layout && one.isLongLived) ?? own[0];
}

await createProgram('releases')
  .description(
    'Says what to run for each need. With your files, it gives the main hazard of your release, its remedy, and a move to rehearse.',
  )
  .argument('[paths...]', 'configuration files or folders, as for doctor (default with --from: a sample with pairs)')
  .option('--from <version>', "the current release (default: that of the files' image or folder)")
  .option(
    '--goal <name>',
    `${goals.join(' or ')} (default: controller-mode if the files have controllers that no broker uses yet)`,
  )
  .option(...hostOption)
  .option(...hostsByFolderOption)
  .option('--all', 'list every choice, release and issue, also those that were only read in the source')
  .option('--json', 'print the result as JSON; clusters that need different advice are also listed under "clusters"')
  .addHelpText('after', '\nExit codes: 0 success, 3 usage error.')
  .action((paths: string[], options: Options) =>
    runWithExitCode(() => {
      console.log(releases(paths, options));
      return 0;
    }),
  )
  .parseAsync();
