import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Language } from '../../../base/text/language.ts';
import { PerFileArguments } from '../../../model/deployment/read/assignments.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { type LockedResultFolder, lockResultFolder } from '../../../lab/machine/held-folder.ts';
import { withAcceptedIssues } from '../../../lab/upgrade/plan-file.ts';
import { addConfigureSteps } from '../plan/wanted-settings.ts';
import { ownServerNoticeOf } from './notes/own-server.ts';
import type { RehearsalOptions } from './rehearsal.ts';
import type { DeployedServer } from '../site/server.ts';
import { SetupError } from '../../../base/errors.ts';
import { nonLaunchingTarget, type Target } from '../../../lab/targets/target.ts';
import { assertCommitLogPathKept } from '../plan/commit-log-path.ts';
import {
  asAssumedRelease,
  assertRunnableOnOwnServer,
  isReleaseAssumed,
  runningRelease,
} from '../site/running-release.ts';
import { assertSettingsSupported } from '../plan/unsupported-settings.ts';
import { upgradedRoles } from '../../../lab/upgrade/script/plan-requirements.ts';
import { preserveEarlierRun, recordChecksums } from './earlier-run.ts';
import { choosePlan, type ChosenPlan } from '../plan/choose-plan.ts';
import { resolveUserPath, samplePath, userWorkingFolder } from '../../../base/paths/user-folder.ts';
import { isToolsFile } from '../site/access/tools-file.ts';
import { isWithinFolder } from '../../../base/paths/real-path.ts';
import { leftOutNotes } from './notes/notes.ts';
import { parseNamesrvOption } from '../site/namesrvs.ts';
import { readAsOneCluster, withLiveAlternative } from '../site/one-cluster.ts';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import { parseOneTarget, pathsOfTargets } from '../../../lab/targets/targets.ts';
import { NoReadableDeploymentError, readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { throwIfAnyUnparsable } from '../../../model/deployment/read/damaged-files.ts';
import { removeOwned } from '../../../lab/machine/ownership.ts';
import { serversOf } from '../site/servers.ts';
import { resolveNamedTargets, resolveTargets } from '../../../lab/targets/resolve-targets.ts';
import { siteAccessOf } from '../site/access/site-access.ts';
import { withChangingNamesrvs } from '../plan/changed-namesrvs.ts';
import { parseGroupOption } from '../plan/difference.ts';
import { addEmbeddingStep, embedsController } from '../plan/embedded-controllers.ts';
import { parseNewHome } from '../platforms/new-home.ts';
import { withEarlierServers } from '../site/earlier-servers.ts';
import { noAddedServers } from '../site/joining.ts';
import { withPresentReleases } from '../site/present-releases.ts';
import { withNewImages } from '../platforms/images.ts';
import { releaseQuestionsOf } from './notes/release-questions.ts';
import { writeNewControllerFiles } from '../plan/new-controllers.ts';
import { type AcceptanceEntry, readAcceptances, upgradeFindingPrefix } from '../../doctor/accepted.ts';
import { parseExcludedParts } from '../../../lab/traffic/workload/kinds.ts';
import { describeFolderHosts } from '../../../model/deployment/read/folder-hosts.ts';

export interface RehearseArguments {
  readonly goal?: string;
  readonly plan?: string;
  readonly from?: string;
  readonly to?: string;
  readonly group?: string[];
  readonly backTo?: string[];
  readonly newHome?: string;
  readonly namesrv?: string[];
  readonly controller?: string[];
  readonly broker?: string[];
  readonly add?: string[];
  readonly controllers?: string;
  readonly replaces?: string[];
  readonly store?: string[];
  readonly host?: string[];
  readonly hostsByFolder?: true;
  readonly image?: string[];
  readonly set?: string[];
  readonly configure?: string[];
  readonly without?: string[];
  readonly accept?: string;
  readonly profile: string;
  readonly seed: number;
  readonly folder?: string;
  readonly name?: string;
  readonly dryRun?: true;
  readonly changes?: true;
  readonly verbose?: boolean;
  readonly step?: true;
  readonly wayBack: boolean;
  readonly failover: boolean;
  readonly showTheLoss?: true;
  readonly json?: true;
  readonly language?: Language;
}

export interface RehearseRequest {
  /** The configuration files and folders of the cluster. */
  readonly paths: readonly string[];
  readonly options: RehearseArguments;
  /** The arguments as the shell passed them. */
  readonly argv: readonly string[];
  readonly evidenceFolder: string;
}

export interface ResolvedRequest {
  readonly settings: Omit<RehearsalOptions, 'onEvent' | 'onProgress' | 'mayGoOn'>;
  /** Lines that say what the plan does, and why it was chosen. */
  readonly introduction: readonly string[];
  /** Notes on input files that are not part of the rehearsal. */
  readonly leftOut: readonly string[];
  /** Proxy configurations. Proxies are not rehearsed, but one may run inside a broker. */
  readonly proxies: readonly ConfFile[];
  readonly releaseQuestions: readonly string[];
  readonly acceptances: readonly AcceptanceEntry[];
  /** The folder to which the results of an earlier run with the same name were moved, or null. */
  readonly earlierRun: string | null;
}

/**
 * Reads the user's files, chooses the plan, and empties the result folder. Throws `SetupError`.
 * @param held keeps the result folder locked
 * @param onEmptied called once the result folder belongs to this run
 */
export async function resolveRequest(
  { paths: given, options, argv, evidenceFolder }: RehearseRequest,
  held: AsyncDisposableStack,
  onEmptied: () => void,
): Promise<ResolvedRequest> {
  const base = userWorkingFolder();
  const acceptances = options.accept === undefined ? [] : readAcceptances(options.accept, base);
  const without = (options.without ?? []).flatMap((list) => parseExcludedParts(list));
  // `tools.yml` is not a server configuration: it contains the account for `mqadmin`.
  const tools = given.filter(isToolsFile);
  const paths = given.filter((name) => !isToolsFile(name));
  const namesrvs = parseNamesrvOption(options.namesrv ?? [], (name) => existsSync(path.resolve(base, name)));
  // An added file that embeds a controller describes no further NameServer.
  const embedding = filesIn(options.add ?? [], base).filter(embedsController);
  const controller = [...(options.controller ?? []), ...embedding.map((file) => file.path)];
  const byRole = { namesrv: namesrvs.files, controller, broker: options.broker };
  const sample = switchlabCommand(
    'rehearse',
    `${samplePath('production-4.9')} --from reference:old --goal nameservers`,
  );
  const newControllers = path.join(evidenceFolder, 'new-controllers');
  const readWith = (more: readonly string[], versions: readonly string[] = []) =>
    readFiles({
      base,
      paths: [...paths, ...more],
      byRole,
      hosts: options.host ?? [],
      hostsByFolder: options.hostsByFolder,
      generated: newControllers,
      sample,
      versions,
      excluded: options.accept,
    });
  const resolve = options.dryRun ? resolveNamedTargets : resolveTargets;
  const targetOf = async (name: string) => parseOneTarget(await resolve(name));
  const forThisRun = (target: Target) => (options.dryRun ? nonLaunchingTarget(target) : target);
  const inputs = namedInputs(given, options);
  const added = [...(options.add ?? [])];
  const namedTo = options.to ?? (options.from?.startsWith('reference') ? 'reference:new' : undefined);
  const newRelease = namedTo === undefined ? undefined : forThisRun(await targetOf(namedTo));
  const running =
    options.from === undefined
      ? runningRelease(readWith(added).deployment.brokers, newRelease?.rocketmq)
      : { target: await targetOf(options.from), origin: null };
  const isAssumed = options.from === undefined && running.origin === null;
  const from = isAssumed ? asAssumedRelease(forThisRun(running.target)) : forThisRun(running.target);
  if (namedTo === undefined && isAssumed)
    throw new SetupError(
      'Your files name no release. Specify --from and --to, such as --from 4.9.7 --to 5.5.1. For the reference server, use --from reference:old or --from reference:new.',
    );
  const to = newRelease ?? from;
  let earlierRun: string | null = null;
  const lockResults = async (read: readonly string[]) => {
    const locked = held.use(await lockResultFolder(evidenceFolder, read));
    earlierRun = preserveEarlierRun(evidenceFolder);
    held.defer(() => recordChecksums(evidenceFolder));
    return locked;
  };
  let results: LockedResultFolder | undefined;
  if (options.controllers !== undefined) {
    const { brokers, files } = readWith([]).deployment;
    results = await lockResults([...inputs, ...files.map((file) => resolveUserPath(file.path))]);
    removeOwned(newControllers, { results: evidenceFolder });
    writeNewControllerFiles(options.controllers, newControllers, brokers, to);
    added.push(path.relative(base, newControllers));
  }
  const joining = {
    files: new Set(filesIn(added, base).map((file) => file.path)),
    replaces: new Map((options.replaces ?? []).map((text) => assigned('--replaces', text))),
  };
  const read = readWith(added, from.rocketmq === null ? [] : [`broker=${from.rocketmq}`]);
  const { deployment } = read;
  throwIfAnyUnparsable(deployment.files.map(({ facts }) => facts));
  const found = withNewImages(
    readAsOneCluster(read, () => serversOf(deployment, joining, namesrvs.addresses, base, read.leftOut)),
    new Map((options.image ?? []).map((text) => assigned('--image', text))),
  );
  const groups = options.group && parseGroupOption(options.group, found);
  const present = { servers: withPresentReleases(found, from, to), from, to, groups };
  const upgrade =
    options.backTo === undefined ? present : withEarlierServers(present, earlierServersOf(options, found, base));
  const { servers } = upgrade;
  const { plan: written, why } = (namedTo === undefined ? chooseWithoutNewRelease : choosePlanFrom)(options, upgrade);
  const chosen = Object.fromEntries((options.configure ?? []).map((text) => assigned('--configure', text)));
  const isAccepted = (issue: string) => acceptances.some(({ finding }) => finding === upgradeFindingPrefix + issue);
  const configured = addConfigureSteps(withAcceptedIssues(written, isAccepted), upgrade, chosen);
  const plan = addEmbeddingStep(withChangingNamesrvs(configured, servers), servers);
  const ownServer = ownServerNoticeOf(from, to, argv);
  if (!options.dryRun && ownServer !== null) assertRunnableOnOwnServer(running, plan, ownServer.command);
  const overrides = Object.fromEntries((options.set ?? []).map((text) => assigned('--set', text)));
  if (!options.showTheLoss) assertCommitLogPathKept(plan, upgrade);
  assertSettingsSupported(upgrade, { ...chosen, ...overrides }, ownServer?.command ?? null);

  // Empty the result folder, so that the logs of an earlier run with the same name are not mistaken for this run's.
  const generated = options.controllers === undefined ? [] : [path.basename(newControllers)];
  const filesRead = deployment.files.map((file) => resolveUserPath(file.path));
  inputs.push(...filesRead.filter((file) => generated.length === 0 || !isWithinFolder(file, newControllers)));
  results ??= await lockResults(inputs);
  results.empty(inputs, generated);
  onEmptied();

  const folder = path.resolve(base, options.folder ?? evidenceFolder, `site-${process.pid}`);
  const stores = storesOf(options.store ?? [], servers, base);
  const { auxiliaryFiles } = deployment;
  const proxies = deployment.files.filter(({ role }) => role === 'proxy');
  const { profile, seed, wayBack, failover, showTheLoss = false } = options;
  const settings = {
    ...upgrade,
    plan,
    newHome: parseNewHome(options.newHome, servers),
    profile,
    seed,
    wayBack,
    failover,
    showTheLoss,
    without,
    stores,
    overrides,
    auxiliaryFiles,
    proxies,
    folder,
    evidenceFolder,
    access: siteAccessOf({ servers, overrides, stores, tools, auxiliaryFiles, base }),
    shown: (place: string) => path.relative(base, place),
  };
  const introduction = [
    ...describeFolderHosts(deployment.files),
    ...(running.origin === null ? [] : [running.origin]),
    plan.about,
    ...why,
  ];
  return {
    settings,
    introduction,
    leftOut: leftOutNotes(read),
    proxies,
    releaseQuestions: releaseQuestionsOf(plan, upgrade),
    acceptances,
    earlierRun,
  };
}

/** Calls `choosePlan`. If that fails and the current release was only assumed, the error says so too. */
const choosePlanFrom: typeof choosePlan = (request, upgrade) => {
  try {
    return choosePlan(request, upgrade);
  } catch (thrown) {
    if (!(thrown instanceof SetupError) || !isReleaseAssumed(upgrade.from)) throw thrown;
    const assumed = `No file names your current release, so ${upgrade.from.rocketmq} was assumed. Name yours with --from.`;
    throw new SetupError(`${thrown.message}\n${assumed}`, { cause: thrown });
  }
};

/** Calls `choosePlan` for a command without `--to`, and throws `SetupError` unless the plan keeps the release. */
const chooseWithoutNewRelease: typeof choosePlan = (request, upgrade) => {
  const missing = '--to is missing. To upgrade, specify the new release, such as --to 5.5.1.';
  let chosen: ChosenPlan;
  try {
    chosen = choosePlan(request, upgrade);
  } catch (thrown) {
    if (!(thrown instanceof SetupError)) throw thrown;
    throw new SetupError(`${missing} Without it, the release stays the same:\n${thrown.message}`, { cause: thrown });
  }
  if (upgradedRoles(chosen.plan).size > 0) throw new SetupError(missing);
  // A restart fits almost any cluster, so it would silently replace the upgrade of a user who forgot --to.
  if (chosen.plan.goal === 'restart' && (request.goal ?? request.plan) === undefined)
    throw new SetupError(`${missing} To restart the brokers, use --goal restart.`);
  return chosen;
};

const readFiles: typeof readDeployment = (request) => {
  try {
    return readDeployment(request);
  } catch (thrown) {
    throw thrown instanceof NoReadableDeploymentError ? withLiveAlternative(thrown) : thrown;
  }
};

/** Reads the servers of `--back-to`. Throws `SetupError`. */
function earlierServersOf(
  { backTo = [], from, to, hostsByFolder }: RehearseArguments,
  present: readonly DeployedServer[],
  base: string,
): DeployedServer[] {
  if (from === undefined || (to === undefined && !from.startsWith('reference')))
    throw new SetupError(
      '--back-to needs the releases of the upgrade that it undoes, such as --from 4.9.7 --to 5.5.1.',
    );
  const { deployment } = readDeployment({ base, paths: backTo, hostsByFolder });
  throwIfAnyUnparsable(deployment.files.map(({ facts }) => facts));
  const hasNamesrvs = deployment.brokers.every((broker) => broker.text('namesrvAddr') !== '');
  const namesrvs = present.filter(({ role }) => role === 'namesrv').map(({ address }) => address);
  return serversOf(deployment, noAddedServers, hasNamesrvs ? [] : namesrvs, base);
}

function namedInputs(
  paths: readonly string[],
  { namesrv, controller, broker, add, backTo, store, accept, from, to }: RehearseArguments,
): string[] {
  const stores = store?.map((text) => text.slice(text.indexOf('=') + 1));
  const named = [paths, namesrv, controller, broker, add, backTo, stores, accept].flatMap((list) => list ?? []);
  return [...named.map(resolveUserPath), ...[from ?? [], to ?? []].flat().flatMap(pathsOfTargets)];
}

function filesIn(paths: readonly string[], base: string): readonly ConfFile[] {
  return paths.length === 0 ? [] : readDeployment({ base, paths }).deployment.files;
}

function storesOf(
  texts: readonly string[],
  servers: readonly DeployedServer[],
  base: string,
): Map<DeployedServer, string> {
  // Containers are identified by name, because several may have their configurations in one file.
  const named = new Map(
    servers.map((server) => [
      server,
      server.container === null ? server.file : { path: server.name, role: server.role },
    ]),
  );
  const byName = texts.filter((text) =>
    servers.some(({ container, name }) => container && text.startsWith(`${name}=`)),
  );
  const ofContainers = new PerFileArguments('--store', byName, [...named.values()]);
  const ofFiles = new PerFileArguments(
    '--store',
    texts.filter((text) => !byName.includes(text)),
    servers.map(({ file }) => file),
  );
  return new Map(
    servers.flatMap((server) => {
      const given = ofContainers.of(named.get(server)!) ?? ofFiles.of(server.file);
      return given === null ? [] : [[server, path.resolve(base, given.value)] as const];
    }),
  );
}

function assigned(option: string, text: string): [string, string] {
  const equals = text.indexOf('=');
  if (equals < 1) throw new SetupError(`${option} ${text}: expected name=value.`);
  return [text.slice(0, equals), text.slice(equals + 1)];
}
