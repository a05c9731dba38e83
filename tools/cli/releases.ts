import { valid } from 'semver';
import { evidenceOf } from '../model/known-issues/evidence.ts';
import { comparedReleases, entersControllerMode, otherModeText } from '../operate/doctor/releases/better-release.ts';
import { changesOf } from '../operate/doctor/releases/caveats.ts';
import { leastHarmful, measurementOf } from '../operate/doctor/releases/ranking.ts';
import { incompleteText, notCheckedLines } from '../operate/doctor/output/not-checked.ts';
import { defaultVersion, readDeployment } from '../model/deployment/read/read-deployment.ts';
import { renderReleases } from '../operate/doctor/output/render-releases.ts';
import { withUnresolved } from '../operate/doctor/unresolved-values.ts';
import { asControllerModeDeployment } from '../operate/upgrade/plan/in-controller-mode.ts';
import { SetupError } from '../base/errors.ts';
import { switchlabCommand } from '../base/text/own-command.ts';
import { samplePath, userFolder } from '../base/paths/user-folder.ts';
import { runWithExitCode, createProgram } from './program.ts';

interface Options {
  readonly from: string;
  readonly goal?: string;
  readonly hostsByFolder?: boolean;
  readonly all?: boolean;
  readonly json?: boolean;
}

const goals = ['controller-mode', 'new-release'];
const movingText =
  'This assumes that the cluster moves to controller mode. To keep its current mode, use --goal new-release.';
const stayingText = `This assumes that the cluster keeps its mode. ${otherModeText}`;

function releases(paths: readonly string[], { from, goal, hostsByFolder = false, all, json }: Options): string {
  if (valid(from) === null) throw new SetupError(`--from takes a release such as 5.3.3, not "${from}".`);
  if (goal !== undefined && !goals.includes(goal))
    throw new SetupError(`--goal takes ${goals.join(' or ')}, not "${goal}".`);
  const nothing = { byRole: {}, stores: [], controllerStores: [], hosts: [], probes: [] };
  const sample = switchlabCommand('releases', samplePath('production'));
  const request = { base: userFolder(), paths, versions: [from], hostsByFolder, sample, ...nothing };
  const { deployment, leftOut } = withUnresolved(readDeployment(request));
  const migrates = goal === undefined ? entersControllerMode(deployment) : goal === 'controller-mode';
  const compared = comparedReleases(migrates ? asControllerModeDeployment(deployment) : deployment, from, deployment);
  if (compared.every(({ isOlder }) => isOlder === true))
    throw new SetupError(`Switchlab knows no release from ${from} on.`);
  const columns = Math.max(60, process.stdout.isTTY ? process.stdout.columns : 120);
  const skipped = leftOut.length === 0 ? [] : ['', ...notCheckedLines(leftOut), incompleteText(leftOut.length)];
  const staysOutside = goal === undefined && deployment.controllerModeBrokers.length === 0;
  const mode = migrates ? ['', movingText] : staysOutside ? ['', stayingText] : [];
  if (!json) return [renderReleases(compared, from, columns, all), ...mode, ...skipped].join('\n');
  const best = leastHarmful(compared)!;
  const listed = compared.map((release) => {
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
      failovers: layout === undefined ? null : (measurementOf(release) ?? null),
    };
  });
  return JSON.stringify({ take: best.version, settings: best.settings, releases: listed, leftOut }, null, 1);
}

await createProgram('releases')
  .description(
    'Recommends a RocketMQ release for your configuration files, based on measured failovers and known issues.',
  )
  .argument('<paths...>', 'configuration files or folders, as for doctor')
  .option('--from <version>', 'the current release', defaultVersion)
  .option(
    '--goal <name>',
    `${goals.join(' or ')} (default: controller-mode if the files have controllers that no broker uses yet)`,
  )
  .option('--hosts-by-folder', 'the folder of each file is named after its machine')
  .option('--all', 'list every release and every issue, also those that were only read in the source')
  .option('--json', 'print the result as JSON')
  .addHelpText('after', '\nExit codes: 0 success, 3 usage error.')
  .action((paths: string[], options: Options) =>
    runWithExitCode(() => {
      console.log(releases(paths, options));
      return 0;
    }),
  )
  .parseAsync();
