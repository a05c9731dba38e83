import path from 'node:path';
import { gte } from 'semver';
import { parseAddress, normalizedAddress } from '../../../model/deployment/host.ts';
import { clusterPorts } from '../../../lab/machine/ports.ts';
import { innerCredentials, labUser } from '../../../lab/access/account.ts';
import { storedSecretMask } from '../../../base/secrets.ts';
import { PreparedProcess } from '../../../lab/cluster/prepared-process.ts';
import type { Profile } from '../../../lab/settings/profile.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { createTimeline } from '../../../lab/run/timeline.ts';
import { initialSide, type UpgradePlan } from '../../../lab/upgrade/plan.ts';
import { standaloneControllerOf, namesrvWithControllerKeys } from '../../../lab/upgrade/run/move-controller.ts';
import { SetupError } from '../../../base/errors.ts';
import { Site, type SiteMember } from '../../../lab/upgrade/site.ts';
import { settingChangesInCopy, type SettingChange } from '../../../lab/user-cluster/copy-settings.ts';
import { withoutAccessControl, type SiteAccess } from './access/site-access.ts';
import { namesrvAddrOfCommands } from '../plan/changed-namesrvs.ts';
import { namesrvsOfNewControllers } from '../plan/embedded-controllers.ts';
import { type DeployedServer, settingsOfConfFile } from './server.ts';
import {
  namesrvsForControllers,
  planAddsControllers,
  addedStandaloneController,
  standaloneControllerName,
} from './joining.ts';
import { reserveLabAddresses } from './lab-addresses.ts';
import { pathInRehearsal, rewriteConfig, needsFreePort } from './rewrite.ts';
import { plaintextSiteTls, type SiteTls } from './tls/site-tls.ts';
import { userPathTranslator } from '../platforms/user-paths.ts';
import type { Platform } from '../platforms/platform.ts';
import { restartPatternOf } from '../plan/restarts.ts';
import { platformsOf } from '../platforms/platform-of.ts';
import { replicaCounts, storePaths } from '../../../lab/upgrade/instructions/placeholders.ts';
import { operationsWithoutStartFile } from '../../../lab/upgrade/instructions/operations.ts';
import { controllerFolderName } from '../../../model/deployment/home-folder.ts';
import { finalControllers } from '../../../lab/upgrade/run/final-controllers.ts';
import { storeFolderKey } from '../../../model/deployment/data-paths.ts';
import { Cluster } from '../../../lab/cluster/cluster.ts';

export interface UserSiteOptions {
  readonly servers: readonly DeployedServer[];
  readonly plan: UpgradePlan;
  readonly from: Target;
  readonly to: Target;
  readonly newHome?: string | undefined;
  readonly profile: Profile;
  /** The folder in which the home folders of the processes are created. */
  readonly folder: string;
  /** The folder for configuration files, logs and the timeline. */
  readonly evidenceFolder: string;
  readonly overrides: Settings;
  /** How the lab authenticates to the brokers. Default: no access control. */
  readonly access?: SiteAccess;
  /** Default: no TLS. */
  readonly tls?: SiteTls;
}

/** The user's cluster in its pre-upgrade state, rewritten for this machine. No process has been started. */
export interface UserSite extends AsyncDisposable {
  readonly site: Site;
  readonly changes: ReadonlyMap<DeployedServer, readonly SettingChange[]>;
  /** Returns null for a process that has no file yet: a controller that will move out of its NameServer. */
  readonly serverOf: (member: SiteMember) => DeployedServer | null;
  /** Replaces the rehearsal's addresses and paths in a text with the user's own. */
  readonly withUserPaths: (text: string) => string;
}

const blankAccount = { accessKey: storedSecretMask, secretKey: storedSecretMask };

/** Prepares a process for every server. Throws `SetupError` if the files are inconsistent. */
export async function prepareUserSite(options: UserSiteOptions): Promise<UserSite> {
  const {
    servers,
    plan,
    from,
    to,
    folder,
    evidenceFolder,
    overrides,
    access = withoutAccessControl,
    tls = plaintextSiteTls,
  } = options;
  await using resources = new AsyncDisposableStack();
  const ports = clusterPorts();
  const addresses = await reserveLabAddresses(servers, ports);
  const spare: number[] = [];
  for (const _ of servers.flatMap(portKeysOf)) spare.push(await ports.reserve());
  const freePort = () => spare.pop()!;
  // Use a subfolder: next to the runbook, the rehearsal's configurations could be mistaken for the new ones.
  const serverLogs = path.join(evidenceFolder, 'server-logs');
  const timeline = createTimeline(path.join(evidenceFolder, 'timeline.ndjson'));
  const labels = { ...labelsOfSite(servers), namesrvs: namesrvAddrOfCommands(plan, servers) };
  const changes = new Map<DeployedServer, readonly SettingChange[]>();
  const at = (address: string) => addresses.get(normalizedAddress(address))!;
  const controllers = servers.flatMap(({ controllerAddress }) => controllerAddress ?? []).map(at);
  const namesrvs = servers.filter(({ role, joins }) => role === 'namesrv' && !joins).map(({ address }) => at(address));
  const groups = Map.groupBy(servers, ({ group }) => group);
  const joins = (server: DeployedServer) => server.joins || (server.role === 'controller' && planAddsControllers(plan));
  const platforms = platformsOf(servers, (server) => ({
    from,
    to,
    joins: joins(server),
    servers,
    newHome: options.newHome,
    ...restartPatternOf(plan, server.role),
  }));
  const embedded = namesrvsOfNewControllers(servers);
  const memberOf = (server: DeployedServer): SiteMember => {
    const home = path.join(folder, server.name);
    const begins = options[initialSide(plan, server)];
    if (!begins.support.abilities.has(server.role))
      throw new SetupError(
        `${begins.name} has no ${server.role} here: ${begins.support.whyNot ?? 'its file names none.'}`,
      );
    const storeFolder = storeFolderOf(server, home, begins);
    const rewritten = rewriteConfig(server, {
      addresses,
      controllers,
      namesrvs,
      folder: home,
      freePort,
      overrides,
    });
    const shared = plan.start.controllersMove || embedded.has(server) ? sharedFolder(server, storeFolder) : {};
    const entry = access.of(server);
    const config = { ...rewritten, ...shared, ...entry.config };
    const controllerAddress = server.controllerAddress === null ? null : at(server.controllerAddress);
    const serves = [{ role: server.role, listens: at(server.address) }];
    if (server.role === 'namesrv' && controllerAddress !== null)
      serves.push({ role: 'controller', listens: controllerAddress });
    const prepared = new PreparedProcess({
      name: server.name,
      role: server.role,
      target: begins,
      folder: home,
      config: Object.assign(config, ...serves.map(({ role }) => options.profile.keys[role])),
      homeFiles: entry.homeFiles,
      hosts: {},
      dials: {},
      serves,
      evidenceFolder: serverLogs,
      environment: options.profile.environment,
      note: timeline.note,
      tls: { options: tls.optionsOf(server), client: tls.client },
    });
    changes.set(server, [...settingChangesInCopy(server.file, config), ...entry.changes]);
    const { host } = parseAddress(server.address);
    const { address, name } = server;
    const platform = platforms.get(server)!;
    const { file: conf, within, pathOnHost } = platform.conf(false);
    return {
      name,
      role: server.role,
      group: server.group,
      replaces: server.replaces,
      joins: joins(server),
      runs: server.runs,
      address: at(address),
      controllerAddress,
      storeFolder,
      prepared,
      settings: settingsOfConfFile(server.file),
      earlierSettings: server.earlier && settingsOfConfFile(server.earlier.file),
      operations: platform,
      labels: {
        ...labels,
        name,
        host: server.machine ?? host,
        address,
        ...(server.controllerAddress !== null && { controllerAddress: server.controllerAddress }),
        conf: within === null ? (pathOnHost ?? conf) : `${within} in ${conf}`,
        ...storePaths(storeOf(server, platform, begins) ?? '', settingsOfConfFile(server.file)),
        home: '$ROCKETMQ_HOME',
        // Mask the lab's account, which does not exist in the user's cluster.
        credentials: innerCredentials(config, access.account?.accessKey === labUser ? blankAccount : access.account),
        ...replicaCounts(server.group === null ? 0 : groups.get(server.group)!.length),
      },
    };
  };
  const byServer = new Map(servers.map((server) => [server, memberOf(server)]));
  for (const [controller, namesrv] of embedded) {
    byServer.set(namesrv, namesrvWithControllerKeys(byServer.get(controller)!, byServer.get(namesrv)!));
    byServer.delete(controller);
  }
  const apart = plan.start.controllersMove ? prepareControllerMoves(byServer) : [];
  const clusterName = servers.find(({ role }) => role === 'broker')!.file.text('brokerClusterName');
  const cluster = resources.use(Cluster.empty(timeline, options.profile, { account: access.account, tls: tls.client }));
  const site = new Site({ members: [...byServer.values(), ...apart], from, to, clusterName, cluster });
  const servedBy = new Map([...byServer].map(([server, member]) => [member, server]));
  const serverOf = (member: SiteMember) => servedBy.get(member) ?? null;
  const owned = resources.move();
  const withUserPaths = userPathTranslator({ servers, addresses, folder, evidenceFolder: serverLogs });
  return { site, changes, serverOf, withUserPaths, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}

/**
 * Sets an absolute `controllerStorePath`. In the rehearsal each process has its own home, so a NameServer and its
 * controller would not share a default folder.
 */
function sharedFolder({ file }: DeployedServer, storeFolder: string | null): Settings {
  const key = 'controllerStorePath';
  const given = file.given(key);
  if (storeFolder === null || file.role === 'broker' || path.isAbsolute(given?.value.trim() ?? '')) return {};
  return { [key]: storeFolder };
}

/**
 * Prepares every controller for moving into or out of a NameServer on its host, with the same address and data. Returns
 * the standalone processes for the controllers that leave a NameServer; their files are not written yet.
 */
function prepareControllerMoves(byServer: Map<DeployedServer, SiteMember>): SiteMember[] {
  for (const [controller, namesrv] of namesrvsForControllers([...byServer.keys()]))
    byServer.set(namesrv, namesrvWithControllerKeys(byServer.get(controller)!, byServer.get(namesrv)!));
  const leaving = [...byServer].filter(
    ([{ role, controllerAddress }]) => role === 'namesrv' && controllerAddress !== null,
  );
  return leaving.flatMap(([server, member]) => {
    const given = addedStandaloneController(server, [...byServer.keys()]);
    if (given !== undefined) {
      byServer.set(given, withStoreOf(member, byServer.get(given)!));
      return [];
    }
    const name = standaloneControllerName(server);
    const conf = path.join(path.dirname(server.file.path), `${name}.conf`);
    const address = server.controllerAddress!;
    const operations = operationsWithoutStartFile({
      host: member.labels.host!,
      role: 'controller',
      address,
      file: conf,
      neighbours: [],
    });
    return Object.assign(standaloneControllerOf(member, name), {
      operations,
      labels: Object.assign({}, member.labels, { name, address, conf }),
    });
  });
}

/**
 * Gives a standalone controller the NameServer's data folder in the rehearsal, if the controller's file names that same
 * folder.
 */
function withStoreOf(namesrv: SiteMember, controller: SiteMember): SiteMember {
  if (controller.labels.store !== namesrv.labels.store) return controller;
  controller.prepared.reconfigure({
    config: { ...controller.prepared.config, controllerStorePath: namesrv.storeFolder! },
  });
  return { ...controller, storeFolder: namesrv.storeFolder };
}

function portKeysOf({ file }: DeployedServer) {
  return file.facts.pairs.filter(({ key, value }) => needsFreePort(key, value.trim()));
}

/**
 * Returns a server's store folder on the user's machine; null if it stores no data.
 * @param begins the release that the server runs before the upgrade
 */
function storeOf(server: DeployedServer, { userHome }: Platform, begins: Target): string | null {
  if (keepsNothing(server)) return null;
  return givenStore(server) ?? `${userHome ?? '~'}/${defaultFolder(server, begins)}`;
}

/** Returns a server's store folder in the rehearsal, under the home of its process. Throws `SetupError`. */
function storeFolderOf(server: DeployedServer, home: string, begins: Target): string | null {
  if (keepsNothing(server)) return null;
  const given = givenStore(server);
  // Each process in the rehearsal has its own home folder, which contains the default store.
  if (given === null) return path.join(home, defaultFolder(server, begins));
  if (path.isAbsolute(given)) return pathInRehearsal(home, given);
  const place = path.resolve(home, given);
  if (place.startsWith(`${home}/`)) return place;
  const { file } = server;
  const key = storeFolderKey(server.role);
  throw new SetupError(
    `${file.path}:${file.line(key)} ${key} = ${given} points outside the working folder of the process. Use an absolute path.`,
  );
}

function keepsNothing({ role, controllerAddress }: DeployedServer): boolean {
  return role !== 'broker' && controllerAddress === null;
}

/** Returns the configured store path without a trailing slash, so that suffixes can be appended for sibling folders. */
function givenStore(server: DeployedServer): string | null {
  return (
    server.file
      .given(storeFolderKey(server.role))
      ?.value.trim()
      .replace(/(?<=.)\/+$/, '') || null
  );
}

/**
 * Returns the name of the default store folder in the user's home. The controllers' folder was renamed in 5.2.0
 * (CTL-CFG-05).
 */
function defaultFolder({ role, file }: DeployedServer, begins: Target): string {
  if (role === 'broker') return 'store';
  const isRenamed = begins.rocketmq === null || gte(begins.rocketmq, '5.2.0');
  return controllerFolderName(file, isRenamed);
}

/** Returns the cluster-wide placeholder values for a plan's instructions, with the user's own addresses. */
function labelsOfSite(servers: readonly DeployedServer[]): Record<string, string> {
  const all = servers.filter(({ controllerAddress }) => controllerAddress !== null);
  const remaining = finalControllers(all, ({ file }) => file.text('controllerDLegerSelfId'));
  const controllers = remaining.map(({ controllerAddress }) => controllerAddress!);
  return {
    controllers: controllers.join(';'),
    controller: controllers[0] ?? '',
    peers: remaining
      .map(({ controllerAddress, file }, i) => `${file.text('controllerDLegerSelfId') || `n${i}`}-${controllerAddress}`)
      .join(';'),
  };
}
