import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { normalizedHost } from '../../../model/deployment/host.ts';
import { SetupError } from '../../../base/errors.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import type { DeployedServer } from './server.ts';

/** The files of servers that the upgrade adds, and the running group that each added group replaces. */
export interface AddedServers {
  readonly files: ReadonlySet<string>;
  readonly replaces: ReadonlyMap<string, string>;
}

export const noAddedServers: AddedServers = { files: new Set(), replaces: new Map() };

/** Whether the plan starts all controllers itself. Their files are then given without `--add`. */
export function planAddsControllers({ start }: UpgradePlan): boolean {
  return start.controller === 'joins';
}

/**
 * Returns the running group that an added group replaces: the group named with `--replaces`, else the only running
 * group, else the group whose name is a prefix of the added group's name. Returns null if the added group is already
 * running, and throws `SetupError` if no group matches.
 */
export function groupReplacedBy(added: string, running: readonly string[], { replaces }: AddedServers): string | null {
  if (running.includes(added)) return null;
  const named = replaces.get(added);
  if (named !== undefined) {
    if (running.includes(named)) return named;
    throw new SetupError(`--replaces ${added}=${named}: no broker of the group "${named}" runs before the upgrade.`);
  }

  const longestFirst = running.toSorted((a, b) => b.length - a.length);
  const found = running.length === 1 ? running[0] : longestFirst.find((group) => added.startsWith(group));
  if (found !== undefined) return found;
  throw new SetupError(
    `The names do not show which group "${added}" replaces. Add --replaces ${added}=<group>, one of ${running.join(', ')}.`,
  );
}

/**
 * Describes the files that the plan needs for added servers but did not get, with the option to pass them; null if none
 * is missing.
 */
export function describeMissingFiles(plan: UpgradePlan, servers: readonly DeployedServer[]): string | null {
  const { start } = plan;
  if (startsAddedNamesrvs(plan) && !added(servers, 'namesrv'))
    return 'the configuration files of the new NameServers: --add <files>';
  if (start.groupsJoin && !added(servers, 'broker'))
    return "the configuration files of the new groups' brokers: --add <files>";
  if (start.replicasJoin && !added(servers, 'broker'))
    return 'the configuration files of the new replicas: --add <files>';
  if (start.controllersJoin && !added(servers, 'controller'))
    return 'the configuration files of the new controllers: --add <files>';
  return null;
}

export function whyAddedFilesDoNotFit(plan: UpgradePlan, servers: readonly DeployedServer[]): string | null {
  const { groupsJoin, replicasJoin, controllersJoin } = plan.start;
  const brokers = servers.filter(({ joins, role }) => joins && role === 'broker');
  const misfit = brokers.map((broker) => whyBrokerDoesNotFit(plan, broker)).find((reason) => reason !== null);
  if (misfit !== undefined) return misfit;
  const takesOver = (server: DeployedServer) =>
    plan.start.controllersMove &&
    servers.some((other) => other.role === 'namesrv' && addedStandaloneController(other, servers) === server);
  const unwanted =
    (groupsJoin || replicasJoin ? undefined : added(servers, 'broker')) ??
    (controllersJoin || planAddsControllers(plan)
      ? undefined
      : added(
          servers.filter((server) => !takesOver(server)),
          'controller',
        )) ??
    (startsAddedNamesrvs(plan) ? undefined : added(servers, 'namesrv'));
  return unwanted === undefined ? null : `it adds no ${unwanted.role}, but --add specifies ${unwanted.name}.`;
}

const startsAddedNamesrvs = ({ stages }: UpgradePlan): boolean =>
  stages.some(({ steps }) => steps.some(({ on }) => on === 'joining NameServers'));

function whyBrokerDoesNotFit({ start }: UpgradePlan, { name, group, replaces, file }: DeployedServer): string | null {
  if (!start.replicasJoin)
    return replaces === null
      ? `it adds no replica to ${group}, but --add specifies ${name}. Add replicas in a separate run with --goal more-replicas, once the group is in controller mode. A new group needs a different brokerName.`
      : null;
  if (replaces !== null)
    return `it adds replicas to running groups, but no running broker has the brokerName of ${name}.`;
  const { enableControllerMode, asyncLearner } = Object.fromEntries(
    file.facts.pairs.map(({ key, value }) => [key, value]),
  );
  if (!isSettingTrue(enableControllerMode))
    return `it adds replicas in controller mode, but ${name} lacks enableControllerMode=true.`;
  return isSettingTrue(asyncLearner)
    ? `it waits until ${name} is in the SyncStateSet, which a learner never is.`
    : null;
}

function added(servers: readonly DeployedServer[], role: DeployedServer['role']): DeployedServer | undefined {
  return servers.find((server) => server.joins && server.role === role);
}

/** For a plan that moves controllers into NameServers, returns why that is impossible; otherwise null. */
export function whyControllersCannotMove({ start }: UpgradePlan, servers: readonly DeployedServer[]): string | null {
  if (!start.controllersMove || start.controllers !== 'apart') return null;
  const homes = namesrvsForControllers(servers);
  const homeless = servers.find((server) => server.role === 'controller' && !homes.has(server));
  return homeless === undefined
    ? null
    : `it moves each controller into a NameServer on its host, but there is none for ${homeless.name} on ${hostOf(homeless)}.`;
}

/** Maps each controller to a NameServer on its host that it can move into. Controllers without one are omitted. */
export function namesrvsForControllers(servers: readonly DeployedServer[]): Map<DeployedServer, DeployedServer> {
  const free = new Set(
    servers.filter(({ role, controllerAddress }) => role === 'namesrv' && controllerAddress === null),
  );
  const homes = new Map<DeployedServer, DeployedServer>();
  for (const controller of servers.filter(({ role, joins }) => role === 'controller' && !joins)) {
    const home = [...free].find((namesrv) => hostOf(namesrv) === hostOf(controller));
    if (home === undefined) continue;
    free.delete(home);
    homes.set(controller, home);
  }
  return homes;
}

/** One name for all servers of a host. */
export function hostOf({ hostNames }: DeployedServer): string {
  return normalizedHost(hostNames[0]!);
}

/**
 * Returns the added standalone controller that takes over the address of a NameServer's embedded controller, if the
 * user has provided a file for it.
 */
export function addedStandaloneController(
  namesrv: DeployedServer,
  servers: readonly DeployedServer[],
): DeployedServer | undefined {
  return servers.find(
    ({ role, joins, address }) => role === 'controller' && joins && address === namesrv.controllerAddress,
  );
}

/**
 * Returns the name of the standalone controller that replaces a NameServer's embedded controller, for the case that the
 * user has provided no file for it.
 */
export const standaloneControllerName = ({ name }: Pick<DeployedServer, 'name'>): string => `${name}-controller`;
