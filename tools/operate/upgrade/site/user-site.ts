import path from 'node:path';
import { gte } from 'semver';
import { parseAddress, sameAddress } from '../../../model/deployment/host.ts';
import { clusterPorts } from '../../../lab/machine/ports.ts';
import { innerCredentials, labUser } from '../../../lab/access/account.ts';
import { blank } from '../../../base/secrets.ts';
import { PreparedProcess } from '../../../lab/cluster/prepared-process.ts';
import type { Profile } from '../../../lab/settings/profile.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { timelineIn } from '../../../lab/run/timeline.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { apartFrom, roomFor } from '../../../lab/upgrade/move-controller.ts';
import { SetupError } from '../../../base/errors.ts';
import { Site, type SiteMember } from '../../../lab/upgrade/site.ts';
import { openToAll, type SiteAccess } from './access/site-access.ts';
import { settingsOf } from '../plan/fit.ts';
import { homesOfControllers, joinsControllers } from './joining.ts';
import { labAddresses } from './lab-addresses.ts';
import { below, type Change, rewrite, takesFreePort } from './rewrite.ts';
import type { Server } from './server.ts';
import { plainSite, type SiteTls } from './tls/site-tls.ts';
import { userPaths } from '../platforms/user-paths.ts';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import type { Platform } from '../platforms/platform.ts';
import { restartsOf } from '../plan/restarts.ts';
import { platformOf } from '../platforms/platform-of.ts';
import { replicaCounts } from '../../../lab/upgrade/placeholders.ts';
import { withoutStartFile } from '../../../lab/upgrade/operations.ts';

export interface UserSiteOptions {
  readonly servers: readonly Server[];
  readonly plan: UpgradePlan;
  readonly from: Target;
  readonly to: Target;
  readonly profile: Profile;
  /** Homes of the processes go below it. */
  readonly folder: string;
  /** Takes configuration files, logs and the timeline. */
  readonly evidenceFolder: string;
  readonly overrides: Settings;
  /** How clients get in where brokers authenticate clients. Default: none does. */
  readonly access?: SiteAccess;
  /** Default: no TLS. */
  readonly tls?: SiteTls;
}

/** The user's cluster as a plan begins, rewritten for this machine; nothing runs. */
export interface UserSite extends AsyncDisposable {
  readonly site: Site;
  readonly changes: ReadonlyMap<Server, readonly Change[]>;
  /** Null for a process that no file describes yet: a controller that is to leave its NameServer. */
  readonly serverOf: (member: SiteMember) => Server | null;
  /** Puts the user's addresses and files in place of those of this machine. */
  readonly withUserPaths: (text: string) => string;
}

const blankAccount = { accessKey: blank, secretKey: blank };

/** Prepares a process for every server. Throws `SetupError` when the files do not fit together. */
export async function prepareUserSite(options: UserSiteOptions): Promise<UserSite> {
  const { servers, plan, from, to, folder, evidenceFolder, overrides, access = openToAll, tls = plainSite } = options;
  await using resources = new AsyncDisposableStack();
  const ports = clusterPorts();
  const addresses = await labAddresses(servers, ports);
  const spare: number[] = [];
  for (const _ of servers.flatMap(portKeysOf)) spare.push(await ports.reserve());
  const freePort = () => spare.pop()!;
  // Beside the runbook, the rehearsal's configurations would be mistaken for the new ones.
  const serverLogs = path.join(evidenceFolder, 'server-logs');
  const timeline = timelineIn(path.join(evidenceFolder, 'timeline.ndjson'));
  const labels = labelsOfSite(servers);
  const changes = new Map<Server, readonly Change[]>();
  const at = (address: string) => addresses.get(sameAddress(address))!;
  const controllers = servers.flatMap(({ controllerAddress }) => controllerAddress ?? []).map(at);
  const namesrvs = servers.filter(({ role }) => role === 'namesrv').map(({ address }) => at(address));
  const groups = Map.groupBy(servers, ({ group }) => group);
  const memberOf = (server: Server): SiteMember => {
    const home = path.join(folder, server.name);
    const begins = plan.start[server.role] === 'from' && !server.joins ? from : to;
    if (!begins.support.abilities.has(server.role))
      throw new SetupError(
        `${begins.name} has no ${server.role} here: ${begins.support.whyNot ?? 'its file names none.'}`,
      );
    const storeFolder = storeFolderOf(server, home, begins);
    const rewritten = rewrite(server, {
      addresses,
      controllers,
      namesrvs,
      folder: home,
      freePort,
      overrides,
    });
    const shared = plan.start.controllersMove ? sharedFolder(server, storeFolder) : [];
    const entry = access.of(server);
    changes.set(server, [...rewritten.changes, ...shared, ...entry.changes]);
    const moved = Object.fromEntries(shared.map((change) => [change.key, change.to]));
    const config = { ...rewritten.config, ...moved, ...entry.config };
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
      labDefect: null,
      note: timeline.note,
      tls: { options: tls.optionsOf(server), client: tls.client },
    });
    resources.use(prepared);
    const { host } = parseAddress(server.address);
    const { address, name } = server;
    const joins = server.joins || (server.role === 'controller' && joinsControllers(plan));
    const platform = platformOf(server, {
      from,
      to,
      joins,
      servers,
      ...restartsOf(plan, server.role),
    });
    const { file: conf, within, pathOnHost } = platform.conf(false);
    return {
      name,
      role: server.role,
      group: server.group,
      replaces: server.replaces,
      joins,
      address: at(address),
      controllerAddress,
      storeFolder,
      prepared,
      settings: settingsOf(server.file),
      operations: platform,
      labels: {
        ...labels,
        name,
        host: server.machine ?? host,
        address,
        conf: within === null ? (pathOnHost ?? conf) : `${within} in ${conf}`,
        store: storeOf(server, platform, begins) ?? '',
        home: '$ROCKETMQ_HOME',
        // Nobody else knows the account of the lab.
        credentials: innerCredentials(config, access.account?.accessKey === labUser ? blankAccount : access.account),
        ...replicaCounts(server.group === null ? 0 : groups.get(server.group)!.length),
      },
    };
  };
  const byServer = new Map(servers.map((server) => [server, memberOf(server)]));
  const apart = plan.start.controllersMove ? secondPlaces(byServer) : [];
  for (const { prepared } of apart) resources.use(prepared);
  const clusterName = servers.find(({ role }) => role === 'broker')!.file.text('brokerClusterName');
  const site = resources.use(
    new Site({
      members: [...byServer.values(), ...apart],
      from,
      to,
      clusterName,
      timeline,
      account: access.account,
      tls: tls.client,
    }),
  );
  const servedBy = new Map([...byServer].map(([server, member]) => [member, server]));
  const serverOf = (member: SiteMember) => servedBy.get(member) ?? null;
  const owned = resources.move();
  const withUserPaths = userPaths({ servers, addresses, folder, evidenceFolder: serverLogs });
  return { site, changes, serverOf, withUserPaths, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}

/** A default folder is one below the home of each process here, and so not one that a NameServer and its controller share. */
function sharedFolder({ file }: Server, storeFolder: string | null): Change[] {
  const key = 'controllerStorePath';
  const given = file.given(key);
  if (storeFolder === null || file.role === 'broker' || path.isAbsolute(given?.value.trim() ?? '')) return [];
  return [{ key, line: given?.line ?? null, from: given?.value ?? null, to: storeFolder }];
}

/**
 * Prepares every controller for the other place that it can have, in a NameServer of its host or apart, with the same address
 * and data. Returns the processes that controllers of NameServers become; their files are still to be written.
 */
function secondPlaces(byServer: Map<Server, SiteMember>): SiteMember[] {
  for (const [controller, namesrv] of homesOfControllers([...byServer.keys()]))
    byServer.set(namesrv, roomFor(byServer.get(controller)!, byServer.get(namesrv)!));
  const leaving = [...byServer].filter(
    ([{ role, controllerAddress }]) => role === 'namesrv' && controllerAddress !== null,
  );
  return leaving.map(([server, member]) => {
    const name = `${server.name}-controller`;
    const conf = path.join(path.dirname(server.file.path), `${name}.conf`);
    const address = server.controllerAddress!;
    const operations = withoutStartFile({
      host: member.labels.host!,
      role: 'controller',
      address,
      file: conf,
      neighbours: [],
    });
    return Object.assign(apartFrom(member, name), {
      operations,
      labels: Object.assign({}, member.labels, { name, address, conf }),
    });
  });
}

/** Lines of a file that name ports of their own. */
function portKeysOf({ file }: Server) {
  return file.facts.pairs.filter(({ key, value }) => takesFreePort(key, value.trim()));
}

/** Where the data of a server is on the user's machine, null when it keeps none. @param begins what it runs now */
function storeOf(server: Server, { userHome }: Platform, begins: Target): string | null {
  if (keepsNothing(server)) return null;
  return givenStore(server) ?? `${userHome ?? '~'}/${defaultFolder(server, begins)}`;
}

/** The same in the rehearsal: below the home of the process, by the file or by its default. Throws `SetupError`. */
function storeFolderOf(server: Server, home: string, begins: Target): string | null {
  if (keepsNothing(server)) return null;
  const given = givenStore(server);
  // Processes of the rehearsal have their own home folder, where the default lies.
  if (given === null) return path.join(home, defaultFolder(server, begins));
  if (path.isAbsolute(given)) return below(home, given);
  const place = path.resolve(home, given);
  if (place.startsWith(`${home}/`)) return place;
  const { file } = server;
  const key = storeKey(server);
  throw new SetupError(
    `${file.path}:${file.line(key)} ${key} = ${given} points outside the working folder of the process. Use an absolute path.`,
  );
}

function keepsNothing({ role, controllerAddress }: Server): boolean {
  return role !== 'broker' && controllerAddress === null;
}

function storeKey({ role }: Server): string {
  return role === 'broker' ? 'storePathRootDir' : 'controllerStorePath';
}

/** Without a slash at its end: names of folders beside it begin with its own. */
function givenStore(server: Server): string | null {
  return (
    server.file
      .given(storeKey(server))
      ?.value.trim()
      .replace(/(?<=.)\/+$/, '') || null
  );
}

/** In the home folder of the user; that of controllers has another name since 5.2.0 (CTL-CFG-05). */
function defaultFolder({ role, file }: Server, begins: Target): string {
  if (role === 'broker') return 'store';
  const isRenamed = begins.rocketmq === null || gte(begins.rocketmq, '5.2.0');
  return isRenamed ? `${file.text('controllerType')}Controller` : 'DledgerController';
}

/** What instructions of a plan call the cluster: by the user's own addresses. */
function labelsOfSite(servers: readonly Server[]): Record<string, string> {
  const controllers = servers.flatMap(({ controllerAddress }) => controllerAddress ?? []);
  return {
    namesrvs: servers
      .filter(({ role }) => role === 'namesrv')
      .map(({ address }) => address)
      .join(';'),
    controllers: controllers.join(';'),
    controller: controllers[0] ?? '',
    peers: servers
      .filter(({ controllerAddress }) => controllerAddress !== null)
      .map(({ controllerAddress, file }, i) => `${file.text('controllerDLegerSelfId') || `n${i}`}-${controllerAddress}`)
      .join(';'),
  };
}
