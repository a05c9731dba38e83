// Derives the failures to test from a topology. Broker groups are independent, so each case runs one group with all
// NameServers and controllers. Cases that differ only in the names of hosts and groups are run once.
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import { type PlacedProcess, placedProcesses } from '../../lab/settings/placement.ts';
import type { Role } from '../../lab/settings/role.ts';
import type { Topology, TopologyGroup } from '../../lab/settings/topology.ts';

export type FailureKind = 'killed' | 'paused' | 'disconnected' | 'lost' | 'isolated' | 'switched';

type Roles = TopologyGroup['roles'];

/** The numbers of servers in the failed part of the cluster, or in the rest. */
export interface ServersOnSide {
  readonly namesrvs: number;
  readonly controllers: number;
  /** Learners do not count. */
  readonly replicas: number;
}

export interface FailureCase {
  readonly title: string;
  readonly kind: FailureKind;
  /** The host or site that fails. */
  readonly area: { readonly kind: 'host' | 'site'; readonly name: string } | null;
  /** The group that is run. */
  readonly group: string;
  /** The group's replication mode. */
  readonly roles: Roles;
  readonly release: TopologyGroup['release'];
  /** The other hosts and groups that are equivalent, and are therefore covered by this case. */
  readonly alike: { readonly hosts: readonly string[]; readonly groups: readonly string[] };
  readonly hasMaster: boolean;
  readonly failed: ServersOnSide;
  readonly rest: ServersOnSide;
  /** The settings of the replica that is master before the failure. */
  readonly settings: Settings;
  /** The settings of the first surviving replica, and those of the first surviving NameServer. */
  readonly survivors?: { readonly broker?: Settings; readonly namesrv?: Settings };
  /** The steps that arrange the roles, and the one that causes the failure. */
  readonly given: readonly string[];
  readonly when: string;
  /**
   * The steps to repeat just before the failure, because another controller can become leader while the clients start.
   */
  readonly repeated?: readonly string[];
}

interface Draft extends Pick<FailureCase, 'title' | 'kind' | 'area' | 'given' | 'repeated' | 'when'> {
  readonly master: PlacedProcess;
  readonly hit: readonly PlacedProcess[];
  /** The roles of the neighbouring group's brokers that fail at the same time. */
  readonly alsoHit?: readonly string[];
}

export function failureCases(topology: Topology): FailureCase[] {
  const all = topology.brokers.flatMap(({ group, roles, release }) => {
    const running = placedProcesses(topologyForGroupTest(topology, group));
    const processes = running.filter((placed) => placed.group === null || placed.group === group);
    const neighbours = running.filter((placed) => !processes.includes(placed));
    const sites = Object.keys(topology.sites ?? {});
    const drafts = [
      ...roleCases(processes, roles),
      ...hostCases(processes, roles, neighbours),
      ...siteCases(processes, roles, sites),
    ];
    return drafts.map((draft) => ({ draft, group, roles, release, processes }));
  });
  const distinct = [
    ...Map.groupBy(all, ({ draft, roles, processes }) => roles + signatureOf(draft, processes)).values(),
  ];
  const hasSeveralGroups = new Set(distinct.map(([first]) => first!.group)).size > 1;
  return distinct.map((same) => {
    const { draft, group, roles, release, processes } = same[0]!;
    const { title, kind, area, given, repeated, when, master, hit } = draft;
    const rest = processes.filter((process) => !hit.includes(process));
    const others = (names: readonly string[]) => [...new Set(names)].slice(1);
    return {
      title: hasSeveralGroups ? `${group}: ${title}` : title,
      kind,
      area,
      group,
      roles,
      release,
      alike: {
        hosts: others(same.flatMap((failure) => (failure.draft.area?.kind === 'host' ? failure.draft.area.name : []))),
        groups: others(same.map((failure) => failure.group)),
      },
      hasMaster: hit.includes(master),
      failed: sideOf(hit),
      rest: sideOf(rest),
      survivors: { broker: withRole(rest, 'broker')[0]?.config, namesrv: withRole(rest, 'namesrv')[0]?.config },
      settings: master.config,
      given,
      repeated,
      when,
    };
  });
}

/** The part of the topology that the cases of one group run. */
export function topologyForGroupTest(topology: Topology, name: string): Topology {
  const tested = topology.brokers.find(({ group }) => group === name)!;
  const groupTopology = { ...topology, brokers: [tested, ...neighbourOf(topology, tested)] };
  if (topology.sites === undefined) return groupTopology;
  const used = new Set(placedProcesses(groupTopology).map(({ host }) => host));
  const sites = Object.entries(topology.sites).map(
    ([site, hosts]) => [site, hosts.filter((host) => used.has(host))] as const,
  );
  return { ...groupTopology, sites: Object.fromEntries(sites) };
}

/**
 * Returns the other group to run alongside a group with fixed roles, preferably one whose master is on another host. A
 * group with fixed roles relies on other groups while its master is down: producers send to them, and an acting master
 * forwards messages to them. The other group's slaves are left out, unless they can fail together with a host or site.
 */
function neighbourOf(topology: Topology, tested: TopologyGroup): TopologyGroup[] {
  const others = topology.brokers.filter((broker) => broker !== tested && broker.roles === 'fixed');
  const other = others.find(({ hosts }) => hosts?.[0] !== tested.hosts?.[0]) ?? others[0];
  if (tested.roles !== 'fixed' || other === undefined) return [];
  const failing = placedProcesses({ ...topology, brokers: [tested] }).map(({ host }) => host);
  if (topology.sites !== undefined || other.hosts?.some((host) => failing.includes(host))) return [other];
  // Without its slaves, the master must be made asynchronous. Keep the group unchanged if that would hide a
  // misconfiguration in which the master waits for more slaves than it has.
  const { inSyncReplicas = 1 } = { ...other.config, ...other.configs?.[0] };
  if (other.replicas === 1 || Number(inSyncReplicas) > other.replicas) return [other];
  const alone = { brokerRole: 'ASYNC_MASTER', totalReplicas: 1, inSyncReplicas: 1, minInSyncReplicas: 1 };
  return [{ ...other, replicas: 1, hosts: other.hosts?.slice(0, 1), configs: [{ ...other.configs?.[0], ...alone }] }];
}

const withRole = (processes: readonly PlacedProcess[], role: Role) =>
  processes.filter(({ roles }) => roles.includes(role));
const electable = (processes: readonly PlacedProcess[]) =>
  withRole(processes, 'broker').filter(({ config }) => !isSettingTrue(config.asyncLearner));

function sideOf(processes: readonly PlacedProcess[]): ServersOnSide {
  return {
    namesrvs: withRole(processes, 'namesrv').length,
    controllers: withRole(processes, 'controller').length,
    replicas: electable(processes).length,
  };
}

function roleCases(processes: readonly PlacedProcess[], roles: Roles): Draft[] {
  const master = electable(processes)[0]!;
  const slave = withRole(processes, 'broker').find((replica) => replica !== master);
  const controllers = withRole(processes, 'controller');
  const servers = [
    ['master', 'the master', master],
    ['slave', 'a slave', slave],
    ['leading controller', 'the leading controller', controllers[0]],
    ['NameServer', 'the first NameServer', withRole(processes, 'namesrv')[0]],
  ] as const;
  const isAnyLeader = roles === 'dledger' && withRole(processes, 'broker').every(({ kind }) => kind === master.kind);
  const draft = (title: string, kind: FailureKind, when: string, hit: readonly PlacedProcess[]): Draft => ({
    title,
    kind,
    area: null,
    given: isAnyLeader ? [] : [`the master is on host "${master.host}"`],
    when,
    master,
    hit,
  });
  const ofRoles = servers.flatMap(([name, who, process]) =>
    (process === undefined ? [] : (['killed', 'paused', 'disconnected'] as const)).map((kind) =>
      draft(`${name} ${kind}`, kind, `${who} is ${kind}`, [process!]),
    ),
  );
  if (roles !== 'elected') return ofRoles;
  const majority = Math.floor(controllers.length / 2) + 1;
  const title = `${majority} of ${controllers.length} controllers lost`;
  const when = majority === 1 ? 'the controller is lost' : `${majority} controllers are lost`;
  const election = draft('planned switch', 'switched', 'an operator elects an electable slave', []);
  const planned = electable(processes).length > 1 ? [election] : [];
  return [...ofRoles, ...planned, draft(title, 'lost', when, controllers.slice(-majority))];
}

function hostCases(processes: readonly PlacedProcess[], roles: Roles, neighbours: readonly PlacedProcess[]): Draft[] {
  return [...Map.groupBy(processes, ({ host }) => host)].flatMap(([host, hit]) =>
    mastersFor(processes, roles, hit).map((master): Draft => {
      const held = hit.flatMap((placed) =>
        placed.group === null ? placed.roles : placed === master ? 'master' : 'slave',
      );
      const alsoHit = neighbours.flatMap((neighbour, i) =>
        neighbour.host === host ? [i === 0 ? 'master' : 'slave'] : [],
      );
      const others = alsoHit.map((role) => `, ${role} of ${neighbours[0]!.group}`).join('');
      const leader = leaderSteps(processes, hit, `on host "${host}"`);
      return {
        title: `host ${host} lost (${held.join(', ').replaceAll('namesrv', 'NameServer')}${others})`,
        alsoHit,
        kind: 'lost',
        area: { kind: 'host', name: host },
        given: [`the master is on host "${master.host}"`, ...leader],
        repeated: leader,
        when: `host "${host}" is lost`,
        master,
        hit,
      };
    }),
  );
}

function siteCases(processes: readonly PlacedProcess[], roles: Roles, sites: readonly string[]): Draft[] {
  const inSite = (site: string) => processes.filter((process) => process.site === site);
  const casesOf = (site: string, kind: 'lost' | 'isolated', title: string) =>
    mastersFor(processes, roles, inSite(site)).map(
      (master): Draft => ({
        title: `${title}, master in ${master.site}`,
        kind,
        area: { kind: 'site', name: site },
        given: [`the master is in site "${master.site}"`, ...leaderSteps(processes, inSite(site), `in site "${site}"`)],
        when: `site "${site}" is ${kind === 'lost' ? 'lost' : 'disconnected'}`,
        master,
        hit: inSite(site),
      }),
    );
  const used = sites.filter((site) => inSite(site).length > 0);
  const lost = used.flatMap((site) => casesOf(site, 'lost', `site ${site} lost`));
  if (sites.length < 2) return lost;
  if (sites.length > 2) return [...lost, ...used.flatMap((site) => casesOf(site, 'isolated', `site ${site} isolated`))];
  // With two sites, isolating either one is the same failure. Test the worse case, with the leading controller in the
  // minority site.
  const [smaller] = used.toSorted((a, b) => sideOf(inSite(a)).controllers - sideOf(inSite(b)).controllers);
  return [...lost, ...casesOf(smaller!, 'isolated', `link between ${sites.join(' and ')} cut`)];
}

/**
 * Returns the replicas to try as the master. Unless roles are fixed, any replica can be the master when the failure
 * occurs, so this returns one inside the failed area and one outside it.
 */
function mastersFor(processes: readonly PlacedProcess[], roles: Roles, hit: readonly PlacedProcess[]): PlacedProcess[] {
  if (roles === 'fixed') return electable(processes).slice(0, 1);
  const outside = electable(processes).filter((replica) => !hit.includes(replica));
  return [...electable(hit).slice(0, 1), ...outside.slice(0, 1)];
}

/**
 * Returns the step that puts the leading controller into the failed area, which is the worst case. That is possible
 * only if all controllers have the same settings.
 */
function leaderSteps(processes: readonly PlacedProcess[], hit: readonly PlacedProcess[], where: string): string[] {
  const areAlike = new Set(withRole(processes, 'controller').map(({ kind }) => kind)).size === 1;
  return areAlike && withRole(hit, 'controller').length > 0 ? [`the leading controller is ${where}`] : [];
}

/**
 * Returns a key that is equal for equivalent cases. Host names are ignored; site names matter, and are included through
 * the title.
 */
function signatureOf({ title, area, master, hit, alsoHit }: Draft, processes: readonly PlacedProcess[]): string {
  const stateOf = (placed: PlacedProcess) => [placed.kind, placed === master, hit.includes(placed)].join();
  return JSON.stringify([area?.kind === 'host' ? 'host' : title, alsoHit, processes.map(stateOf).sort()]);
}
