// Describes the clusters in which the cost of failures is measured: each changed group as it is before the plan and
// after it, with one NameServer and one controller. They are separate from the rehearsal's own cluster, whose servers
// connect to each other directly, and in which a lost message would spoil the check of the rollback.
import { SetupError } from '../../../base/errors.ts';
import { isSettingTrue, type Settings } from '../../../base/input/settings-file.ts';
import { isConfiguredMaster, roleModeOf } from '../../../lab/cluster/cluster-server.ts';
import type { Role } from '../../../lab/settings/role.ts';
import type { Topology, TopologyGroup } from '../../../lab/settings/topology.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { fillSettings } from '../../../lab/upgrade/instructions/placeholders.ts';
import { isSynchronous } from '../../../lab/upgrade/script/synchronous-replication.ts';
import { groupsOf, type SiteMember } from '../../../lab/upgrade/site.ts';
import type { MemberState, SettingsAndTarget } from '../../../lab/upgrade/state/member-state.ts';
import { copySettingsForScenario } from '../../../lab/user-cluster/scenario-copy.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { confFileOf } from '../site/conf-file-of.ts';

export interface GroupSetup {
  /** Equal for setups that can share a measurement. */
  readonly key: string;
  readonly mode: TopologyGroup['roles'];
  readonly replicas: number;
  readonly isSynchronous: boolean;
  readonly targets: { readonly broker: Target } & Partial<Record<Role, Target>>;
  /** The cluster to run, or the reason why the lab cannot run it. */
  readonly topology: Topology | string;
}

/** Groups that have the same setup before the plan, and the same setup after it. */
export interface ComparedSetups {
  readonly groups: readonly string[];
  /** Null for a group that the plan adds, and that replaces none. */
  readonly before: GroupSetup | null;
  readonly after: GroupSetup;
}

type Server = SettingsAndTarget & Pick<SiteMember, 'role' | 'group'>;

/**
 * Returns the setups of the groups that the plan affects. If it changes no broker, it affects all of them.
 * @param overrides the brokers' settings from `--set`
 */
export function comparedSetupsOf({ members, script }: PlannedFiles, overrides: Settings = {}): ComparedSetups[] {
  if (script.length === 0) return [];
  const running = (stateOf: (member: SiteMember) => MemberState): Server[] =>
    members.flatMap((member) => {
      const { process, settings, target } = stateOf(member);
      const all = { ...fillSettings(settings, member.labels), ...(member.role === 'broker' && overrides) };
      return process === null ? [] : { role: member.role, group: member.group, settings: all, target };
    });
  const before = setupsOf(running((member) => script[0]!.states.before(member)));
  const after = setupsOf(running((member) => script.at(-1)!.states.after(member)));
  const predecessors = new Map(members.map(({ group, replaces }) => [group, replaces ?? group]));
  const all = Array.from(after, ([group, setup]) => ({
    group,
    before: before.get(predecessors.get(group)!) ?? null,
    after: setup,
  }));
  const acting = script.filter(({ effects }) => effects.waits === undefined);
  const changed = new Set(groupsOf(acting.flatMap((step) => step.members)));
  // The failovers of a group in controller mode also depend on the other servers.
  const affected = all.filter(
    (pair) => changed.has(pair.group) || (pair.after.mode === 'elected' && pair.before?.key !== pair.after.key),
  );
  const alike = Map.groupBy(changed.size > 0 ? affected : all, (pair) => `${pair.before?.key} ${pair.after.key}`);
  return Array.from(alike.values(), (same) => ({
    groups: same.map(({ group }) => group),
    before: same[0]!.before,
    after: same[0]!.after,
  }));
}

function setupsOf(servers: readonly Server[]): Map<string, GroupSetup> {
  const namesrv = servers.find(({ role }) => role === 'namesrv');
  const controller = servers.find(
    ({ role, settings }) => role === 'controller' || isSettingTrue(settings.enableControllerInNamesrv),
  );
  const brokers = servers.filter(({ role }) => role === 'broker');
  const groups = Map.groupBy(brokers, ({ group }) => group!);
  return new Map(Array.from(groups, ([group, replicas]) => [group, setupOf(replicas, namesrv, controller)]));
}

function setupOf(given: readonly Server[], namesrv: Server | undefined, anyController: Server | undefined): GroupSetup {
  const replicas = given.toSorted((a, b) => rankOf(a) - rankOf(b));
  const { settings, target } = replicas[0]!;
  const mode = roleModeOf(settings);
  const controller = mode === 'elected' ? anyController : undefined;
  const targets = {
    broker: target,
    ...(namesrv && { namesrv: namesrv.target }),
    ...(controller && { controller: controller.target }),
  };
  const topology = topologyOf(replicas, namesrv, controller);
  return {
    key: JSON.stringify([Object.values(targets).map(({ name }) => name), topology]),
    mode,
    replicas: replicas.length,
    isSynchronous: isSynchronous({ replicas: replicas.map((replica) => replica.settings), target }),
    targets,
    topology,
  };
}

/** The lab makes the first replica the master. */
function rankOf({ settings }: Server): number {
  if (isConfiguredMaster(settings)) return 0;
  return isSettingTrue(settings.asyncLearner) ? 2 : 1;
}

function topologyOf(replicas: readonly Server[], namesrv?: Server, controller?: Server): GroupSetup['topology'] {
  const { settings, target } = replicas[0]!;
  const roles = roleModeOf(settings);
  if (namesrv === undefined) return 'No NameServer runs.';
  if (roles === 'elected' && controller === undefined) return 'No controller runs.';
  if (replicas.some((replica) => roleModeOf(replica.settings) !== roles || replica.target.name !== target.name))
    return 'The replicas differ in their mode or release.';
  try {
    const config = labSettingsOf(namesrv, 'namesrv');
    const configs = replicas.map((replica) => labSettingsOf(replica, 'broker'));
    const group = { group: 'broker-a', release: target.release, roles, replicas: replicas.length, guests: [] };
    return {
      namesrvs: [{ release: namesrv.target.release, controller: false, guest: false, config }],
      controllers: controller === undefined ? [] : [{ guest: false, config: labSettingsOf(controller, 'controller') }],
      brokers: [{ ...group, config: {}, configs }],
    };
  } catch (thrown) {
    if (!(thrown instanceof SetupError)) throw thrown;
    return 'A setting gets its value only when its server starts.';
  }
}

function labSettingsOf({ target, settings }: Server, role: Role): Settings {
  const { brokerPermission: _, brokerId: _id, ...portable } = settings;
  const copy = copySettingsForScenario(confFileOf(role, target, portable), role);
  // The order of a file's lines must not keep two groups from sharing a measurement.
  return Object.fromEntries(Object.entries(copy).toSorted(([a], [b]) => a.localeCompare(b)));
}
