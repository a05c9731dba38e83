import type { Settings } from '../../base/input/settings-file.ts';
import type { Role } from './role.ts';
import type { TopologyGroup } from './topology-nodes.ts';

/** How the brokers of the group under test get their roles. */
export type GroupMode = TopologyGroup['roles'];

/**
 * What a step declares about its scenario. Traits are read before the run, to refuse steps that cannot work where they
 * stand, to plan endings and to compute the scenario's hash.
 */
export interface StepTraits extends StepRequirements {
  /** The parts of the topology that the step starts: names in `configs/topologies`, or the path of a file. */
  readonly topology?: readonly string[];
  /** The absolute path of the configuration files of the cluster that the step starts. */
  readonly clusterFiles?: string;
  readonly plan?: string;
  readonly settings?: Settings;
  /** The role into whose files the step writes `settings`. */
  readonly role?: Role;
  readonly hasTraffic?: boolean;
  readonly faults?: readonly FaultTrait[];
  /** The prerequisites that the step meets for later ones. Its own text is always one of them. */
  readonly gives?: readonly string[];
  /** The prerequisites that no longer hold after the step. */
  readonly ends?: readonly string[];
  /** Which process the step ends, and how, for the list of steps. */
  readonly kills?: string;
  /**
   * The step waits for a master, or for another one. If the scenario's own faults rule that out, the scenario is
   * invalid.
   */
  readonly awaits?: AwaitedMaster;
  /** The step gets its answers from these servers, so the scenario is invalid if it has stopped them. */
  readonly asks?: readonly ('namesrv' | 'controller')[];
  /** What is wrong with a parameter of the step, and the remedy. */
  readonly mistake?: string;
}

export type AwaitedMaster = 'master' | 'failover';

export interface StepRequirements {
  /** Default: after a step that starts a group, unless the step starts a cluster itself. */
  readonly place?: 'before the start' | 'in an upgrade' | 'anywhere';
  /** Default: all. */
  readonly modes?: readonly GroupMode[];
  /** The step that says in the other modes what was probably meant. */
  readonly instead?: string;
  /** What a `{who}` of the step may name. Default: any server. */
  readonly subjects?: readonly SubjectKind[];
  /** What earlier steps must have done: the text of a step, or one of `prerequisites`. */
  readonly needs?: readonly string[];
  /** The fewest servers that the cluster must have. */
  readonly least?: Partial<ServerCounts>;
  readonly needsRelease5?: true;
  /** Why the step is unsupported on every server but Switchlab's own. */
  readonly whyOnlyOwn?: string;
}

/** `broker` counts the replicas of the group under test. */
export type ServerCounts = Readonly<Record<Role | 'group', number>>;

/**
 * What a phrase for servers names, as far as that is known before the cluster runs. A `replica` of the group may have
 * either role, and an `outsider` is a broker of another group.
 */
export type SubjectKind = 'master' | 'slave' | 'replica' | 'all replicas' | 'outsider' | 'controller' | 'namesrv';

export const subjects = {
  master: ['master', 'replica'],
  slaves: ['slave', 'replica'],
  /** For a comparison with the master. */
  withSlaves: ['slave', 'replica', 'all replicas'],
  oneReplica: ['master', 'slave', 'replica'],
  replicas: ['master', 'slave', 'replica', 'all replicas'],
  broker: ['master', 'slave', 'replica', 'all replicas', 'outsider'],
  controller: ['controller'],
  namesrv: ['namesrv'],
} as const satisfies Record<string, readonly SubjectKind[]>;

export const controllerMode: readonly GroupMode[] = ['elected'];
export const failoverModes: readonly GroupMode[] = ['elected', 'dledger'];

/** The prerequisites that several steps meet. */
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
  /** Each of these saves the controllers' record, with which later steps compare. */
  disturbance: 'a fault, a cut of the network, a start or an election',
  heldBack: 'the second replica starts later',
  learner: 'the third replica with asyncLearner=true',
} as const;

export const givenByTraffic: readonly string[] = [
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

/** Joins the prerequisites of several declarations. Of any other trait, the last value counts. */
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

/** Null if the step works in this mode. */
export function wrongModeText({ modes, instead }: StepRequirements, mode: GroupMode): string | null {
  if (modes === undefined || modes.includes(mode)) return null;
  const remedy = instead === undefined ? 'Start such a group, or remove the step.' : `Write "${instead}".`;
  return `This step needs a group ${modesText(modes)}, but the scenario has one ${modeNames[mode]}. ${remedy}`;
}

export const lateSettingsText =
  'The servers have started, so these settings would have no effect. Move the step before the start, or check a value with "every broker has key=value".';

/**
 * The tag of generated scenarios, in which a `When` step that cannot be carried out is skipped instead of failing. They
 * use the ordinary step texts, so that a shrunk scenario reads like any other.
 */
export const asFarAsPossible = '@as-far-as-possible';
