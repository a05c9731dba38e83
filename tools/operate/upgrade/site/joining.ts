import { parseAddress, sameName } from '../../../model/deployment/host.ts';
import { SetupError } from '../../../base/errors.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import type { Server } from './server.ts';

/** Files of servers that do not run before the upgrade, and the group that an added one takes the place of. */
export interface Joining {
  readonly files: ReadonlySet<string>;
  readonly replaces: ReadonlyMap<string, string>;
}

export const nobodyJoins: Joining = { files: new Set(), replaces: new Map() };

/** Controllers that the plan adds are there in their files only, without --add. */
export function joinsControllers({ start }: UpgradePlan): boolean {
  return start.controller === 'joins';
}

/**
 * The running group whose place an added one takes: the one that was named, the only one, or the one whose name the added
 * one's begins with. Throws `SetupError` when no name matches.
 */
export function groupReplacedBy(added: string, running: readonly string[], { replaces }: Joining): string {
  const named = replaces.get(added);
  if (named !== undefined) {
    if (running.includes(named)) return named;
    throw new SetupError(`--replaces ${added}=${named}: no broker of the group "${named}" runs before the upgrade.`);
  }
  if (running.includes(added))
    throw new SetupError(
      `--add: the group "${added}" already exists before the upgrade. A new group needs a different brokerName.`,
    );
  const longestFirst = running.toSorted((a, b) => b.length - a.length);
  const found = running.length === 1 ? running[0] : longestFirst.find((group) => added.startsWith(group));
  if (found !== undefined) return found;
  throw new SetupError(
    `The names do not show which group "${added}" replaces. Add --replaces ${added}=<group>, one of ${running.join(', ')}.`,
  );
}

/** Files that a plan adds and that were not given, with the option that names them; null when none is missing. */
export function missingFiles({ start }: UpgradePlan, servers: readonly Server[]): string | null {
  if (start.groupsJoin && !added(servers, 'broker'))
    return "the configuration files of the new groups' brokers: --add <files>";
  if (start.controllersJoin && !added(servers, 'controller'))
    return 'the configuration files of the new controllers: --add <files>';
  return null;
}

/** Why files that were given with --add do not belong to a plan, null when all do. */
export function unwantedFiles(plan: UpgradePlan, servers: readonly Server[]): string | null {
  const { groupsJoin, controllersJoin } = plan.start;
  const unwanted =
    (groupsJoin ? undefined : added(servers, 'broker')) ??
    (controllersJoin || joinsControllers(plan) ? undefined : added(servers, 'controller')) ??
    added(servers, 'namesrv');
  return unwanted === undefined ? null : `it adds no ${unwanted.role}, but --add specifies ${unwanted.name}.`;
}

function added(servers: readonly Server[], role: Server['role']): Server | undefined {
  return servers.find((server) => server.joins && server.role === role);
}

/** Why controllers cannot move into NameServers where a plan does that, null when they can. */
export function movingMisfit({ start }: UpgradePlan, servers: readonly Server[]): string | null {
  if (!start.controllersMove || start.controllers !== 'apart') return null;
  const homes = homesOfControllers(servers);
  const homeless = servers.find((server) => server.role === 'controller' && !homes.has(server));
  return homeless === undefined
    ? null
    : `it moves each controller into a NameServer on its host, but there is none for ${homeless.name} on ${hostOf(homeless)}.`;
}

/** The NameServer of its host that each controller can move into; without one it is not in the map. */
export function homesOfControllers(servers: readonly Server[]): Map<Server, Server> {
  const free = new Set(
    servers.filter(({ role, controllerAddress }) => role === 'namesrv' && controllerAddress === null),
  );
  const homes = new Map<Server, Server>();
  for (const controller of servers.filter(({ role }) => role === 'controller')) {
    const home = [...free].find((namesrv) => hostOf(namesrv) === hostOf(controller));
    if (home === undefined) continue;
    free.delete(home);
    homes.set(controller, home);
  }
  return homes;
}

function hostOf({ address }: Server): string {
  return sameName(parseAddress(address).host);
}
