import path from 'node:path';
import { Cluster } from '../../cluster/cluster.ts';
import type { ClusterOptions } from '../../cluster/cluster-setup.ts';
import { plannedAddress, assertTargetAbility, type PlannedServer } from '../../cluster/plan-servers.ts';
import type { Targets } from '../../targets/targets.ts';
import type { Target } from '../../targets/target.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { TopologyGroup, Topology } from '../../settings/topology.ts';
import type { UpgradePlan } from '../plan.ts';
import { standaloneControllerOf, namesrvWithControllerKeys } from '../run/move-controller.ts';
import { Site, type SiteMember } from '../site.ts';

const clusterName = 'switchlab';
const firstController = 'controller-0';
/** The name suffix of a new group that runs next to an old one. */
const joiningGroupSuffix = '-new';
const joiningReplicas = 2;

export interface SiteShape {
  readonly namesrvs: number;
  /**
   * The number of controllers, including those that join later. They are standalone or embedded in NameServers,
   * depending on the plan.
   */
  readonly controllers: number;
  /** True if NameServers have the settings of these controllers, but do not enable them yet. */
  readonly embedsLater?: true;
  readonly groups: number;
  readonly replicas: number;
}

export interface ClusterSiteOptions {
  readonly plan: UpgradePlan;
  readonly shape: SiteShape;
  readonly from: Target;
  readonly to: Target;
  readonly cluster: Omit<ClusterOptions, 'targets' | 'heldBack' | 'mayEnter'>;
}

/** A lab cluster in the starting state of a plan. */
export interface ClusterSite extends AsyncDisposable {
  readonly site: Site;
  readonly cluster: Cluster;
}

/** Plans the site and writes its files; starts nothing. */
export async function prepareClusterSite(wanted: ClusterSiteOptions): Promise<ClusterSite> {
  const { plan, shape, from, to, cluster: options } = wanted;
  // Lay out the cluster for the final release. Keys that only the new release knows are then in the files from the
  // start, and the old release ignores them.
  const targets = upgradeTargets(from, to);
  const cluster = await Cluster.prepare(topologyOf(plan, shape), { ...options, targets, mayEnter: true });
  await using resources = new AsyncDisposableStack();
  resources.use(cluster);
  const planned = cluster.plan.processes.map(({ servers }) => memberOf(cluster, servers, plan));
  const placed = plan.start.controllersMove ? withMovableControllers(planned) : planned;
  const members = plan.start.defaultControllerFolder ? placed.map(inDefaultFolder) : placed;
  for (const member of members) assertSupported(member, wanted);
  for (const member of members) {
    const begins = plan.start[member.role] === 'from' && member.replaces === null;
    member.prepared.reconfigure({ target: begins ? from : to });
  }
  if (shape.embedsLater) for (const member of members) disableEmbeddedController(member);
  if (plan.start.controllersJoin)
    configureSingleController(members, members.find(({ role }) => role === 'controller')!);
  const site = new Site({ members, from, to, clusterName, cluster });
  const owned = resources.move();
  return { site, cluster, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}

export function upgradeTargets(from: Target, to: Target): Targets {
  const pair = { new: to, old: from };
  const others = { guest: null, defaultProfile: '', versions: {}, titles: {} };
  return { ...pair, ...others, all: [to, from], of: (_, release) => pair[release] };
}

function assertSupported({ role, replaces }: SiteMember, { plan: { start }, from, to }: ClusterSiteOptions): void {
  assertTargetAbility(to, role);
  if (role === 'controller' && start.controllersMove) assertTargetAbility(to, 'controller-in-namesrv');
  if (start[role] !== 'from' || replaces !== null) return;
  assertTargetAbility(from, role);
  if (role === 'broker') assertTargetAbility(from, start.roles === 'elected' ? 'elected-roles' : 'fixed-roles');
}

/** Prepares each controller to run either embedded in a NameServer or standalone, with the same address and store. */
function withMovableControllers(members: readonly SiteMember[]): SiteMember[] {
  const namesrvs = members.filter(({ role }) => role === 'namesrv');
  const apart = members.filter(({ role }) => role === 'controller');
  const leaving = namesrvs.filter(({ controllerAddress }) => controllerAddress !== null);
  const entered = namesrvs.slice(0, apart.length).map((namesrv, i) => namesrvWithControllerKeys(apart[i]!, namesrv));
  const untouched = members.filter((member) => !namesrvs.slice(0, apart.length).includes(member));
  return [
    ...entered,
    ...untouched,
    ...leaving.map((namesrv, i) => standaloneControllerOf(namesrv, `controller-apart-${i}`)),
  ];
}

function disableEmbeddedController({ prepared }: SiteMember): void {
  const { enableControllerInNamesrv: _, ...config } = prepared.config;
  prepared.reconfigure({ config });
}

/** Removes a controller's controllerStorePath, and uses the default folder of releases up to 5.1.4. */
function inDefaultFolder(member: SiteMember): SiteMember {
  if (member.role !== 'controller') return member;
  const { prepared } = member;
  const { controllerStorePath: _, ...config } = prepared.config;
  prepared.reconfigure({ config });
  return { ...member, storeFolder: path.join(prepared.folder, 'DledgerController') };
}

/** Configures the brokers with only this controller, and the controller as a group of one. */
function configureSingleController(members: readonly SiteMember[], controller: SiteMember): void {
  const peers = `n0-${controller.address}`;
  controller.prepared.reconfigure({ config: { ...controller.prepared.config, controllerDLegerPeers: peers } });
  for (const { role, prepared } of members)
    if (role === 'broker') prepared.reconfigure({ config: { ...prepared.config, controllerAddr: controller.address } });
}

function topologyOf({ start }: UpgradePlan, shape: SiteShape): Topology {
  const embedded = start.controllers === 'in NameServers' || shape.embedsLater === true;
  const apart = !embedded && (start.controllers !== 'none' || start.controller === 'joins');
  const config: Settings = start.accounts ? { aclEnable: true } : {};
  return {
    namesrvs: repeat(shape.namesrvs, (i) => ({
      release: 'new',
      controller: embedded && i < shape.controllers,
      guest: false,
      config: {},
    })),
    controllers: repeat(apart ? shape.controllers : 0, () => ({ guest: false, config: {} })),
    brokers: [
      ...repeat(shape.groups, (i) =>
        brokerGroup(groupName(i), start.roles, shape.replicas + Number(start.replicasJoin), config),
      ),
      ...repeat(start.groupsJoin ? shape.groups : 0, (i) =>
        brokerGroup(groupName(i) + joiningGroupSuffix, 'elected', joiningReplicas),
      ),
    ],
  };
}

function brokerGroup(
  group: string,
  roles: TopologyGroup['roles'],
  replicas: number,
  config: Settings = {},
): TopologyGroup {
  return { group, release: 'new', roles, replicas, guests: [], config };
}

function memberOf(cluster: Cluster, servers: readonly PlannedServer[], { start }: UpgradePlan): SiteMember {
  const main = servers[0]!;
  const prepared = cluster.prepared(main.name);
  const controller = servers.find(({ role }) => role === 'controller');
  const { storePathRootDir, controllerStorePath } = prepared.config;
  const store = main.role === 'broker' ? storePathRootDir : controllerStorePath;
  const group = main.member?.group.group ?? null;
  const replaces = group?.endsWith(joiningGroupSuffix) ? group.slice(0, -joiningGroupSuffix.length) : null;
  return {
    name: main.name,
    role: main.role,
    group,
    replaces,
    joins:
      replaces !== null ||
      (start.replicasJoin && group !== null && cluster.replicas(group).at(-1) === main) ||
      (main.role === 'controller' &&
        (start.controller === 'joins' || (start.controllersJoin && main.name !== firstController))),
    address: plannedAddress(main),
    controllerAddress: controller === undefined ? null : plannedAddress(controller),
    storeFolder: store === undefined ? null : String(store),
    prepared,
    labels: {},
  };
}

/** Returns the name of the group with this index: `broker-a`, `broker-b` and so on. */
export function groupName(i: number): string {
  return `broker-${String.fromCharCode('a'.charCodeAt(0) + i)}`;
}

function repeat<T>(count: number, make: (i: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => make(i));
}
