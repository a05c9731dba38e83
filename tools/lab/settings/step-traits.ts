import type { Settings } from '../../base/input/settings-file.ts';
import type { Role } from './role.ts';
import type { TopologyGroup } from './topology-nodes.ts';

/** How the brokers of the group under test get their roles. */
export type GroupMode = TopologyGroup['roles'];

/**
 * What a step definition declares about its effects and requirements. These traits are read before the run, to refuse
 * steps that cannot work at their position in a scenario, to plan the final restarts, and to compute the scenario's
 * hash.
 */
export interface StepTraits extends StepRequirements {
  /** The parts of the topology that the step starts: names in `configs/topologies`, or the path of a file. */
  readonly topology?: readonly string[];
  /** The absolute path of the configuration files of the cluster that the step starts. */
  readonly clusterFiles?: string;
  readonly plan?: string;
  readonly settings?: Settings;
  /** The role whose configuration files receive `settings`. */
  readonly role?: Role;
  /** True if only one process gets `settings`. They then override even those that the lab assigns. */
  readonly isOfOneProcess?: true;
  readonly hasTraffic?: boolean;
  /** True if the step starts the scenario's ordinary traffic in its own way, so that no earlier step may start it. */
  readonly ownsTraffic?: true;
  /** True if the step expects sends to fail, which a faulty slave can cause only if the master waits for it. */
  readonly expectsFailedSends?: true;
  /** True if the step changes the settings or permissions of running servers. */
  readonly reconfigures?: true;
  readonly faults?: readonly FaultTrait[];
  /** The prerequisites that this step satisfies for later steps. The step's own text always counts as one of them. */
  readonly gives?: readonly string[];
  /** The prerequisites that no longer hold after the step. */
  readonly ends?: readonly string[];
  /** Which process the step ends, and how. This is shown in the list of steps. */
  readonly kills?: string;
  /**
   * What the step waits for: any master, or a failover to another master. If the scenario's own faults make that
   * impossible, the scenario is invalid.
   */
  readonly awaits?: AwaitedMaster;
  /** The servers that the step queries. The scenario is invalid if it has stopped them. */
  readonly asks?: readonly ('namesrv' | 'controller')[];
  /** If a parameter of the step is invalid, the text that explains the mistake and its remedy. */
  readonly mistake?: string;
}

export type AwaitedMaster = 'master' | 'failover';

export interface StepRequirements {
  /**
   * Where in a scenario the step may appear. By default, it must follow a step that starts a group, unless it starts a
   * cluster itself.
   */
  readonly place?: 'before the start' | 'in an upgrade' | 'anywhere';
  /** The group modes in which the step works. By default, it works in all modes. */
  readonly modes?: readonly GroupMode[];
  /** The step to suggest instead if this step is used in a mode that it does not support. */
  readonly instead?: string;
  /** The kinds of server that the step's `{who}` parameter may name. By default, it may name any server. */
  readonly subjects?: readonly SubjectKind[];
  /** What earlier steps must have done: the text of a step, or one of `prerequisites`. */
  readonly needs?: readonly string[];
  /** The fewest servers that the cluster must have. */
  readonly least?: Partial<ServerCounts>;
  readonly needsRelease5?: true;
  /** Why the step is unsupported on every server but Switchlab's own. */
  readonly whyOnlyOwn?: string;
}

/**
 * The number of servers of each role, and of broker groups. `broker` counts only the replicas of the group under test.
 */
export type ServerCounts = Readonly<Record<Role | 'group', number>>;

/**
 * The kind of server that a phrase in a step refers to, as far as that is known before the cluster runs. A `replica` of
 * the group may be master or slave, and an `outsider` is a broker of another group.
 */
export type SubjectKind = 'master' | 'slave' | 'replica' | 'all replicas' | 'outsider' | 'controller' | 'namesrv';

export const subjectKindSets = {
  master: ['master', 'replica'],
  slaves: ['slave', 'replica'],
  /** For steps that compare servers with the master. */
  withSlaves: ['slave', 'replica', 'all replicas'],
  oneReplica: ['master', 'slave', 'replica'],
  replicas: ['master', 'slave', 'replica', 'all replicas'],
  broker: ['master', 'slave', 'replica', 'all replicas', 'outsider'],
  controller: ['controller'],
  namesrv: ['namesrv'],
} as const satisfies Record<string, readonly SubjectKind[]>;

export const controllerModeOnly: readonly GroupMode[] = ['elected'];
export const failoverModes: readonly GroupMode[] = ['elected', 'dledger'];

/** Names for the prerequisites that more than one step can satisfy. */
export const prerequisites = {
  traffic: 'producers and consumers work',
  /** Traffic of any kind. */
  messages: 'a step that sends messages, such as "producers and consumers work"',
  /** Traffic whose producers no step has stopped. */
  producing: 'producers start again',
  lostMaster: 'the master is killed, terminated, paused or disconnected',
  brokerFault: 'a fault of a broker',
  controllerFault: 'a fault of a controller',
  serverFault: 'a fault of a server',
  /** Each of these actions first saves the controllers' record of the group, which later steps compare against. */
  disturbance: 'a fault, a cut of the network, a start or an election',
  heldBack: 'the second replica starts later',
  learner: 'the third replica with asyncLearner=true',
} as const;

export const trafficPrerequisites: readonly string[] = [
  prerequisites.messages,
  prerequisites.traffic,
  prerequisites.producing,
];

/** The prerequisite that some server of the role has this setting, from a step or from the topology. */
export function settingPrerequisite(role: Role, key: string, value: Settings[string] = true): string {
  return role === 'broker' && key === 'asyncLearner' && String(value) === 'true'
    ? prerequisites.learner
    : `${pluralOfRole[role]} with ${key}=${value}`;
}

const pluralOfRole: Readonly<Record<Role, string>> = {
  broker: 'brokers',
  controller: 'controllers',
  namesrv: 'NameServers',
};

export interface FaultTrait {
  readonly on: 'master' | 'slave' | 'controller' | 'namesrv' | 'area' | 'network';
  readonly what: string;
}

/**
 * Merges several trait declarations. Their `needs` and `gives` lists are concatenated, and for any other trait the last
 * value applies.
 */
export function mergeTraits(...all: readonly StepTraits[]): StepTraits {
  const needs = all.flatMap((traits) => traits.needs ?? []);
  const gives = all.flatMap((traits) => traits.gives ?? []);
  return Object.assign({}, ...all, needs.length > 0 && { needs }, gives.length > 0 && { gives }) as StepTraits;
}

const modeNames: Readonly<Record<GroupMode, string>> = {
  elected: 'in controller mode',
  dledger: 'in DLedger mode',
  fixed: 'with fixed roles',
};

export function modesText(modes: readonly GroupMode[]): string {
  return modes.map((mode) => modeNames[mode]).join(' or ');
}

/**
 * Returns the error text for a step that is used in a group mode that it does not support, or null if it works in this
 * mode.
 */
export function wrongModeText({ modes, instead }: StepRequirements, mode: GroupMode): string | null {
  if (modes === undefined || modes.includes(mode)) return null;
  const remedy = instead === undefined ? 'Start such a group, or remove the step.' : `Write "${instead}".`;
  return `This step needs a group ${modesText(modes)}, but the scenario has one ${modeNames[mode]}. ${remedy}`;
}

export function unawaitedSlaveText(master: string, mode: GroupMode): string {
  const remedy =
    mode === 'fixed'
      ? 'Use a SYNC_MASTER, and from release 5.0 on add "Given brokers with inSyncReplicas=2".'
      : 'Add "Given brokers that wait for every in-sync replica".';
  return `With these settings, ${master} waits for no slave, so it acknowledges sends. ${remedy}`;
}

export const lateSettingsText =
  'The servers have started, so these settings would have no effect. Move the step before the start, or check a value with "every broker has key=value".';

/**
 * The tag of generated scenarios, in which a `When` step that cannot be carried out is skipped instead of failing. They
 * use the ordinary step texts, so that a shrunk scenario reads like any other.
 */
export const asFarAsPossibleTag = '@as-far-as-possible';
