import { SetupError } from '../../base/errors.ts';
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import { resolveSites, type HostsBySite } from '../../base/sites.ts';
import { listText } from '../../base/text/list.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { type Deployment, hasEmbeddedController, isHostInferred } from '../../model/deployment/deployment.ts';
import { namesrvsWithAddresses } from '../../model/deployment/namesrvs.ts';
import {
  serverAtAddress,
  fileNamesByHost,
  type PlacedServer,
  placedControllers,
  serversReadingFile,
} from '../../model/deployment/placed-servers.ts';
import { type DeploymentReading, readDeployment } from '../../model/deployment/read/read-deployment.ts';
import type { Role } from '../settings/role.ts';
import type { Topology, TopologyGroup } from '../settings/topology.ts';
import { placedGroup, roleModeOfFile } from './group-roles.ts';
import { differingSettings, copySettingsForScenario } from './scenario-copy.ts';
import { readProxy } from './read-proxy.ts';

export interface UserClusterRequest {
  /** The folder against which paths are resolved. */
  readonly base: string;
  readonly path: string;
  readonly sites: HostsBySite;
  /** Host assignments in the form `file=host`, for files that do not name their host. */
  readonly hosts: readonly string[];
  readonly hostsByFolder?: boolean;
  /** The RocketMQ release by whose rules the files are read, or null for the doctor's default. */
  readonly release: string | null;
}

export interface UserCluster {
  readonly topology: Topology;
  /** Notes for the user on what the lab's cluster omits, and on what had to be assumed. */
  readonly notes: readonly string[];
}

export function readUserFiles({ base, path, hosts, hostsByFolder, release }: UserClusterRequest): DeploymentReading {
  const versions = release === null ? [] : [release];
  return readDeployment({ base, paths: [path], hosts, hostsByFolder, versions });
}

/**
 * Turns a user's configuration files into a topology with the same servers, hosts and settings. Throws `SetupError`.
 * The files must have passed the doctor: see `readCheckedCluster`.
 */
export function readUserCluster(request: UserClusterRequest): UserCluster {
  const { path, sites } = request;
  const { deployment, clusters, leftOut } = readUserFiles(request);
  for (const file of deployment.brokers) assertUnderstood(file);
  const hasControllers = deployment.brokers.map(roleModeOfFile).includes('elected');
  for (const file of [...deployment.namesrvs, ...(hasControllers ? deployment.controllers : [])])
    assertUnderstood(file);
  assertOneCluster(path, deployment, clusters.filter(({ brokers }) => hasControllers || brokers.length > 0).length);
  const generation = deployment.brokers[0]!.release;
  const namesrvs = placedNamesrvs(deployment);
  const controllers = hasControllers ? placedControllers(deployment, deployment.controllers) : [];
  if (hasControllers && controllers.length === 0)
    throw new SetupError(`${path}: nothing says how many controllers there are. Add their configuration files.`);
  const groups = deployment.groups.map((group) => placedGroup(deployment, group));
  const all = [...namesrvs, ...controllers, ...groups.flatMap(({ replicas }) => replicas)];

  const proxyConfiguration = readProxy(deployment);
  const copies: [ConfFile, Settings][] = [];
  const settingsOf = (file: ConfFile | null | undefined, role: Role): Settings => {
    if (!file) return {};
    const copy = copySettingsForScenario(file, role);
    copies.push([file, copy]);
    return copy;
  };
  // Controllers without a file are assumed to have the settings of the first controller.
  const [firstControllerFile] = deployment.controllers;
  // Use the first plain NameServer file for all NameServers that have none. Such a file seldom names its host, and is
  // usually the same on all of them.
  const plainNamesrv = deployment.namesrvs.find((file) => !hasEmbeddedController(file));
  const carriers = carriersOf(controllers, namesrvs, firstControllerFile);
  const names = groupNames(deployment.groups.map(({ name }) => name));
  const resolved = Object.entries(resolveSites(sites, fileNamesByHost(all)));
  const topology: Topology = {
    namesrvs: namesrvs.map((server) => {
      const controller = [...carriers.values()].includes(server);
      const config = settingsOf(server.file ?? (controller ? firstControllerFile : plainNamesrv), 'namesrv');
      return { release: generation, controller, guest: false, config, host: hostName(server.host) };
    }),
    controllers: controllers
      .filter((server) => !carriers.has(server))
      .map(({ file, host }) => ({
        guest: false,
        config: settingsOf(file ?? firstControllerFile, 'controller'),
        host: hostName(host),
      })),
    brokers: groups.map(({ roles, replicas }, i) =>
      groupOf(
        { group: names[i]!, release: generation, roles },
        replicas.map(({ file, host }) => ({
          host: hostName(host),
          config: {
            ...settingsOf(file ?? deployment.groups[i]!.replicas[0], 'broker'),
            ...(roles === 'fixed' && { brokerRole: file!.text('brokerRole') }),
          },
        })),
      ),
    ),
    ...(proxyConfiguration && { proxy: proxyConfiguration.proxy }),
    ...(resolved.length === 0
      ? {}
      : { sites: Object.fromEntries(resolved.map(([site, siteHosts]) => [site, siteHosts.map(hostName)])) }),
  };
  const unread = leftOut.map(({ path: file, line, why }) => `Not read: ${toPrintableLine(`${file}:${line}: ${why}`)}.`);
  const omitted = new Set([...differingSettings(copies), ...(proxyConfiguration?.omitted ?? [])]);
  const unused = omitted.size === 0 ? [] : [`Settings that the lab does not use: ${[...omitted].sort().join(', ')}.`];
  const idle =
    hasControllers || firstControllerFile === undefined
      ? []
      : ['The controllers are not run, because no broker is in controller mode.'];
  return {
    topology,
    notes: [...unread, ...assumptionsAbout(all), ...idle, ...(proxyConfiguration?.notes ?? []), ...unused],
  };
}

/**
 * Throws `SetupError` if the file sets no key that its role knows. This is checked first, because the file's server
 * would otherwise seem to belong to another cluster.
 */
function assertUnderstood(file: ConfFile): void {
  const { pairs } = file.facts;
  const known = pairs.filter(({ key }) => file.keys.has(key));
  if (known.length === 0 && (pairs.length > 0 || file.role !== 'namesrv'))
    throw new SetupError(
      `${file.path} sets no key of a ${file.role}. If it is in UTF-16, save it as UTF-8; if it is empty or not in use, leave it out.`,
    );
}

function assertOneCluster(path: string, { brokers, controllerGroups }: Deployment, clusters: number): void {
  if (clusters > 1 || controllerGroups.length > 1)
    throw new SetupError(
      `${path} has the files of ${Math.max(clusters, controllerGroups.length)} clusters or controller groups. Specify a folder with just one.`,
    );
  if (brokers.length === 0) throw new SetupError(`${path} has no configuration of a broker. Add the brokers' files.`);
}

function placedNamesrvs(deployment: Deployment): PlacedServer[] {
  const { brokers, namesrvs } = deployment;
  // The brokers' files may lack `namesrvAddr`, because brokers can get the addresses from their command line instead.
  const isListed = brokers.every((broker) => broker.text('namesrvAddr') !== '' && !broker.isUnresolved('namesrvAddr'));
  const pods = namesrvs.flatMap((file) => serversReadingFile(deployment, file));
  if (pods.length > namesrvs.length || (!isListed && pods.length > 0)) return pods;
  // Assume a single NameServer. Brokers often get its address from -n, and a NameServer needs no file unless it has a
  // controller.
  if (!isListed && deployment.controllerModeBrokers.length === 0)
    return [serverAtAddress('one-assumed-nameserver', null)];
  if (!isListed)
    throw new SetupError(
      `${brokers[0]!.path}: nothing says how many NameServers there are. Add their files, or set namesrvAddr in each broker's file.`,
    );
  // Loopback addresses such as 127.0.0.11 can represent different hosts. Only the brokers' address list then
  // distinguishes the NameServers.
  const isAssumedLocal = (file: ConfFile) => isHostInferred(file) && deployment.hostOf(file) === '127.0.0.1';
  return namesrvsWithAddresses(deployment, []).map(({ address, file, hasFile }) =>
    hasFile && deployment.hostOf(file) !== null && !isAssumedLocal(file)
      ? serversReadingFile(deployment, file)[0]!
      : serverAtAddress(address, hasFile ? file : null),
  );
}

/** Maps each embedded controller to its NameServer. */
function carriersOf(
  controllers: readonly PlacedServer[],
  namesrvs: readonly PlacedServer[],
  firstControllerFile: ConfFile | undefined,
): Map<PlacedServer, PlacedServer> {
  const carriers = new Map<PlacedServer, PlacedServer>();
  for (const controller of controllers) {
    const file = controller.file ?? firstControllerFile;
    if (file === undefined || !hasEmbeddedController(file)) continue;
    const free = namesrvs.filter((namesrv) => ![...carriers.values()].includes(namesrv));
    const arePods = namesrvs.filter((namesrv) => namesrv.file === file).length > 1;
    const carrier =
      free.find((namesrv) => namesrv.file === file && (file === controller.file || arePods)) ??
      free.find((namesrv) => namesrv.file === null && namesrv.host === controller.host);
    if (carrier !== undefined) carriers.set(controller, carrier);
  }
  return carriers;
}

type Replica = Required<Pick<Topology['controllers'][number], 'host' | 'config'>>;

function groupOf(
  identity: Pick<TopologyGroup, 'group' | 'release' | 'roles'>,
  given: readonly Replica[],
): TopologyGroup {
  // Sort learners last, so that "the first replica" is the first master.
  const replicas = given.toSorted(
    (a, b) => Number(isSettingTrue(a.config.asyncLearner)) - Number(isSettingTrue(b.config.asyncLearner)),
  );
  const shared = Object.entries(replicas[0]!.config).filter(([key, value]) =>
    replicas.every(({ config }) => config[key] === value),
  );
  const config = Object.fromEntries(shared);
  const configs = replicas.map((replica) =>
    Object.fromEntries(Object.entries(replica.config).filter(([key]) => !(key in config))),
  );
  return {
    ...identity,
    replicas: replicas.length,
    guests: [],
    hosts: replicas.map(({ host }) => host),
    config,
    ...(configs.some((config) => Object.keys(config).length > 0) ? { configs } : {}),
  };
}

/**
 * Replaces unsuitable group names with `group-<number>`, because the lab derives file names, host names and roles from
 * them.
 */
function groupNames(names: readonly string[]): string[] {
  const isUsable = (name: string) =>
    /^(?!namesrv|controller|clients|group-\d)[A-Za-z][\w-]{0,50}$/.test(name) &&
    names.indexOf(name) === names.lastIndexOf(name);
  return names.map((name, i) => (isUsable(name) ? name : `group-${i + 1}`));
}

/** Makes a host name safe for step texts, which enclose it in double quotes. */
function hostName(host: string): string {
  return toPrintableLine(host).replaceAll('"', "'");
}

function assumptionsAbout(servers: readonly PlacedServer[]): string[] {
  const note = (text: string, some: readonly PlacedServer[], name: (server: PlacedServer) => string) =>
    some.length === 0 ? [] : [`${text}: ${listText([...new Set(some.map(name))].map(toPrintableLine))}.`];
  const pathOf = ({ file }: PlacedServer) => file!.path;
  const isOpen = ({ file }: PlacedServer) =>
    file !== null && file.origin(file.role === 'broker' ? 'allAckInSyncStateSet' : 'listenPort') === 'assumed';
  const lacksNamesrvs = ({ file }: PlacedServer) => file?.role === 'broker' && file.text('namesrvAddr') === '';
  return [
    ...note(
      'Assumed to run on a host of its own (--host names it)',
      servers.filter(({ isHostKnown }) => !isHostKnown),
      pathOf,
    ),
    ...note(
      'Each container counts as a host of its own (--host names its machine)',
      servers.filter(({ file }) => file?.facts.workload?.name === file?.facts.host && file !== null),
      pathOf,
    ),
    ...note(
      'No file was given, so settings are assumed for servers on',
      servers.filter(({ file }) => file === null),
      ({ host }) => host,
    ),
    ...note(
      'Assumed to get the addresses of all NameServers from -n or NAMESRV_ADDR',
      servers.filter(lacksNamesrvs),
      pathOf,
    ),
    ...note('A script may add or change settings, which are not tested, in', servers.filter(isOpen), pathOf),
  ];
}
