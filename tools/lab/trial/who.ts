import { plannedAddress, type PlannedServer } from '../cluster/plan-servers.ts';
import { ScenarioError } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import {
  failoverModes,
  type FaultTrait,
  prerequisites,
  type StepRequirements,
  type SubjectKind,
} from '../settings/step-traits.ts';
import { hostOrSiteExamples, resolveHostOrSite, isHostOrSitePhrase } from './areas.ts';
import { serverNameAtAddress } from './descriptions.ts';
import { explainMissingMaster } from './missing-master.ts';
import { explainTooFewRunning, isTakenDown, takenDownError } from './taken-down.ts';
import type { Trial } from './trial.ts';

type Servers = readonly PlannedServer[];

/**
 * The meaning of a phrase that names servers in a step, such as "a slave": how to find those servers, and what the
 * scenario needs in order to have them.
 */
export interface ServerPhrase extends Pick<StepRequirements, 'modes' | 'instead' | 'needs' | 'least'> {
  /** The kind of server that the phrase names, or null if it may be any server. */
  readonly kind: SubjectKind | null;
  find(trial: Trial): Servers | Promise<Servers>;
  /**
   * Returns the servers that had this role when they got a fault that is still active. Defined only for phrases that
   * select servers by their current role.
   */
  findFaulty?(trial: Trial): Servers;
}

/** Phrases that name a server by its position in the topology. They also work before the cluster runs. */
export const serversByPosition = {
  'the first replica': 'broker-a-0',
  'the second replica': 'broker-a-1',
  'the third replica': 'broker-a-2',
  'the master of the other group': 'broker-b-0',
  'the first controller': 'controller-0',
  'the second controller': 'controller-1',
  'the third controller': 'controller-2',
  'the first NameServer': 'namesrv-0',
} as const;

const ofSlaves = { kind: 'slave', least: { broker: 2 }, findFaulty: faultySlaves } as const;
const ofControllers = { kind: 'controller', least: { controller: 1 } } as const;
const ofFollowers = { kind: 'controller', least: { controller: 2 } } as const;
const afterControllerFault = { ...ofControllers, needs: [prerequisites.controllerFault] } as const;

const everyReplica: ServerPhrase = { kind: 'all replicas', find: ({ replicas }) => replicas };
const everyController: ServerPhrase = { ...ofControllers, find: ({ controllers }) => controllers };
const everyNamesrv: ServerPhrase = {
  kind: 'namesrv',
  find: ({ cluster }) => cluster.plan.servers.filter(({ role }) => role === 'namesrv'),
};
/** The brokers that are held back until a step starts them. */
const newBrokers: ServerPhrase = {
  kind: 'replica',
  needs: [prerequisites.heldBack],
  find: ({ replicas, options }) => replicas.filter(({ name }) => options.heldBack?.includes(name)),
};
const oldMaster: ServerPhrase = {
  kind: 'replica',
  needs: [prerequisites.lostMaster],
  find: ({ faults }) => [faults.lostMaster.server],
};
const killedControllers: ServerPhrase = { ...afterControllerFault, find: faultyControllers };

/** Maps each phrase to the servers that it means, resolved when the step runs. */
const table: Readonly<Record<string, ServerPhrase>> = {
  'the master': {
    kind: 'master',
    find: async (trial) => [stoppedFixedMaster(trial) ?? (await trial.master())],
    findFaulty: ({ faults }) => faults.lostMasters.filter((server) => faults.open.includes(server)).slice(0, 1),
  },
  'the new master': {
    kind: 'master',
    modes: failoverModes,
    instead: 'the master',
    find: async (trial) => [await newMaster(trial)],
  },
  'the old master': oldMaster,
  'that master': oldMaster,
  'the master before it': { ...oldMaster, modes: failoverModes, find: ({ faults }) => faults.lostMasters.slice(1, 2) },
  'a slave': {
    ...ofSlaves,
    find: async (trial) => (await slaves(trial)).slice(0, 1),
    findFaulty: (trial) => faultySlaves(trial).slice(-1),
  },
  'an electable slave': {
    ...ofSlaves,
    find: async (trial) => (await slaves(trial)).filter((server) => trial.electable.includes(server)).slice(0, 1),
    findFaulty: (trial) => faultySlaves(trial).slice(-1),
  },
  // "The slave" means the slave that last had a fault, even if it has since been elected master.
  'the slave': {
    kind: 'replica',
    least: { broker: 2 },
    async find(trial) {
      const hit = trial.faults.lastSlaveFault;
      return hit === undefined ? (await slaves(trial)).slice(0, 1) : [hit.server];
    },
  },
  'every slave': { ...ofSlaves, find: slaves },
  'every replica': everyReplica,
  'all replicas': everyReplica,
  'every broker': everyReplica,
  'the last broker': { kind: 'replica', find: ({ running }) => running.slice(0, 1) },
  // The learner's kind is `replica` and not `slave`, because Apache's controllers can elect a learner.
  'the learner': {
    kind: 'replica',
    needs: [prerequisites.learner],
    find: ({ electable, replicas }) => replicas.filter((server) => !electable.includes(server)),
  },
  'the new broker': newBrokers,
  'the new brokers': newBrokers,
  'both new brokers': newBrokers,
  'the leading controller': {
    ...ofControllers,
    find: async (trial) => [await leadingController(trial)],
    findFaulty: (trial) => formerLeader(trial).filter((server) => trial.faults.open.includes(server)),
  },
  'a following controller': {
    ...ofFollowers,
    find: async (trial) => (await followingControllers(trial)).slice(0, 1),
    findFaulty: (trial) => faultyFollowers(trial).slice(0, 1),
  },
  'every following controller': { ...ofFollowers, find: followingControllers, findFaulty: faultyFollowers },
  'the former leader': { ...afterControllerFault, find: formerLeader },
  'the former followers': {
    ...afterControllerFault,
    ...ofFollowers,
    find: (trial) => trial.controllers.filter((server) => !formerLeader(trial).includes(server)),
  },
  'every controller': everyController,
  'the controllers': everyController,
  'the controller': everyController,
  'the controller that is left': {
    ...ofControllers,
    find: ({ controllers, faults }) => controllers.filter((server) => !faults.open.includes(server)),
  },
  'the killed controllers': killedControllers,
  'the killed controller': killedControllers,
  'every NameServer': everyNamesrv,
  'the NameServer': everyNamesrv,
  it: { kind: null, needs: [prerequisites.serverFault], find: ({ faults }) => faults.last },
  they: { kind: null, needs: [prerequisites.serverFault], find: ({ faults }) => faults.open },
};

const countedPhrase = /^(\d+) (\w+?)s?$/;
const counted: Readonly<Record<string, (count: number) => ServerPhrase>> = {
  slave: (count) => ({
    kind: 'slave',
    least: { broker: count + 1 },
    find: async (trial) => atLeast(count, (await slaves(trial)).slice(0, count)),
    findFaulty: (trial) => faultySlaves(trial).slice(-count),
  }),
  controller: (count) => ({
    kind: 'controller',
    least: { controller: count },
    // Select from the end, to spare the first controller and the NameServer that it may be embedded in.
    find: ({ cluster }) => atLeast(count, cluster.running('controller').slice(-count)),
    findFaulty: (trial) => faultyControllers(trial).slice(-count),
  }),
};

/** Every phrase for servers, except those with a count such as `2 slaves`. */
export const serverPhraseTexts = [...Object.keys(table), ...Object.keys(serversByPosition)];
export const countableServerKinds = Object.keys(counted);

const rows = Object.values(table);
/** The phrases to show in lists. Of several synonyms, only the first is included. */
export const listedServerPhrases = [
  ...Object.keys(table).filter((_, i) => rows.indexOf(rows[i]!) === i),
  ...Object.keys(serversByPosition),
  ...countableServerKinds.map((kind) => `2 ${kind}s`),
  ...hostOrSiteExamples,
];

/** Returns the definition of a server phrase, which is the value of a step's `{who}` parameter. */
export function parseServerPhrase(who: string): ServerPhrase {
  if (isHostOrSitePhrase(who)) return { kind: null, find: (trial) => resolveHostOrSite(trial, who).servers };
  const [, count, kind] = countedPhrase.exec(who) ?? [];
  if (kind !== undefined) return counted[kind]!(Number(count));
  return table[who] ?? serverPhraseForName(serversByPosition[who as keyof typeof serversByPosition]);
}

/** Returns the phrase definition for a server name from `serversByPosition`, such as `broker-a-0`. */
export function serverPhraseForName(name: string): ServerPhrase {
  const count = Number(name.split('-').at(-1)) + 1;
  // In a user's cluster, the group under test has another name.
  const find = ({ cluster, group }: Trial) =>
    cluster.plan.servers.filter((server) => server.name === name.replace(/^broker-a(?=-)/, group));
  if (name.startsWith('broker-a-')) return { kind: 'replica', least: { broker: count }, find };
  if (name.startsWith('broker-')) return { kind: 'outsider', least: { group: 2 }, find };
  const role = name.startsWith('controller-') ? 'controller' : 'namesrv';
  return { kind: role, least: { [role]: count }, find };
}

/** Whether a phrase means the current master, which may differ between two lookups. */
export function meansCurrentMaster(who: string): boolean {
  return parseServerPhrase(who).kind === 'master';
}

/**
 * Returns the kind of server that a fault on this phrase hits, for planning the final restarts. Any broker that may be
 * a slave counts as a slave, unless it has been master.
 */
export function faultTargetKind(who: string): FaultTrait['on'] {
  if (isHostOrSitePhrase(who)) return 'area';
  const { kind, needs = [] } = parseServerPhrase(who);
  if (kind === 'controller' || kind === 'namesrv') return kind;
  return kind === 'master' || kind === 'all replicas' || needs.includes(prerequisites.lostMaster) ? 'master' : 'slave';
}

/**
 * Resolves a phrase to one or more servers. Throws `ScenarioError` if the cluster has too few, or if the phrase needs a
 * master that the scenario's faults make impossible.
 */
export async function resolveServers(trial: Trial, who: string): Promise<Servers> {
  const subject = parseServerPhrase(who);
  let servers: Servers;
  try {
    servers = await subject.find(trial);
  } catch (thrown) {
    if (subject.kind === 'controller') throw explainTooFewRunning(trial, ['controller'], thrown);
    const awaited = who === 'the new master' ? 'failover' : 'master';
    throw explainMissingMaster(trial, awaited, explainTooFewRunning(trial, ['namesrv'], thrown));
  }
  if (servers.length === 0)
    throw new ScenarioError(`This step needs a server for "${who}", and the cluster has too few at this point.`);
  return servers;
}

/** Resolves a phrase to exactly one server. Throws `ScenarioError` if it names several. */
export async function resolveOneServer(trial: Trial, who: string): Promise<PlannedServer> {
  const servers = await resolveServers(trial, who);
  if (servers.length > 1)
    throw new ScenarioError(
      `This step needs one server, but "${who}" names ${servers.length}. Name one, such as "a slave".`,
    );
  return servers[0]!;
}

/**
 * Like `resolveServers`, but throws `ScenarioError` if the scenario has stopped one of the servers. Use it in steps
 * that send requests. A paused server is accepted, because a step may test that it does not respond.
 */
export async function resolveRunningServers(trial: Trial, who: string): Promise<Servers> {
  const servers = await resolveServers(trial, who);
  const stopped = servers.find(
    (server) => isTakenDown(trial, server) && trial.cluster.process(server.name).state !== 'paused',
  );
  if (stopped !== undefined) throw takenDownError(stopped);
  return servers;
}

/**
 * Resolves a phrase for a step that ends faults, preferring servers with an active fault. After "a slave is killed",
 * the phrase "a slave" means the killed broker, and not a running one.
 */
export async function resolveServersToRestore(trial: Trial, who: string): Promise<Servers> {
  const faulty = parseServerPhrase(who).findFaulty?.(trial) ?? [];
  return faulty.length > 0 ? faulty : await resolveServers(trial, who);
}

export async function leadingController(trial: Trial): Promise<PlannedServer> {
  const { cluster } = trial;
  const poll = async () => (await cluster.observer.controllers())[0]!.metadata.controllerLeaderAddress;
  const named = (address: string | null) =>
    cluster.running('controller').find((controller) => plannedAddress(controller) === address);
  const isThere = (address: string | null) => named(address) !== undefined;
  return named(
    await until('the controllers have a leader', poll, isThere, trial.within('switch'), (address) =>
      address === null
        ? 'they reported none'
        : `they reported ${serverNameAtAddress(trial, address)}, which is not running`,
    ),
  )!;
}

export async function followingControllers(trial: Trial): Promise<Servers> {
  const leader = await leadingController(trial);
  return trial.cluster.running('controller').filter((server) => server !== leader);
}

function atLeast(count: number, servers: Servers): Servers {
  return servers.length < count ? [] : servers;
}

/**
 * Returns the master of a group with fixed roles if the scenario has taken it down. Such a master keeps its role,
 * although no NameServer lists it.
 */
function stoppedFixedMaster(trial: Trial): PlannedServer | undefined {
  const [master] = trial.replicas;
  return trial.mode === 'fixed' && isTakenDown(trial, master!) ? master : undefined;
}

async function slaves(trial: Trial): Promise<Servers> {
  return stoppedFixedMaster(trial) === undefined ? await trial.slaves() : trial.running;
}

function faultySlaves(trial: Trial): Servers {
  const { faults } = trial;
  return faults.open.filter((server) => trial.isReplica(server) && !faults.of(server).wasMaster);
}

function faultyControllers({ controllers, faults }: Trial): Servers {
  return controllers.filter((server) => faults.open.includes(server));
}

function faultyFollowers(trial: Trial): Servers {
  return faultyControllers(trial).filter((server) => !formerLeader(trial).includes(server));
}

/** The controller that was the leader when the first controller fault was injected. */
function formerLeader({ cluster, controllers, faults }: Trial): Servers {
  const hitMs = faults.all.find(({ server }) => server.role === 'controller')?.atMs ?? 0;
  const records = cluster.observer.history.filter((event) => event.kind === 'record');
  const { controller } = records.findLast(({ atMs }) => atMs <= hitMs) ?? {};
  return controllers.filter(({ name }) => name === controller);
}

async function newMaster(trial: Trial): Promise<PlannedServer> {
  const [lost] = trial.faults.lostMasters;
  const isOther = (master: PlannedServer) => master !== lost;
  return await until(
    'another replica is master',
    () => trial.master(),
    isOther,
    trial.within('switch'),
    ({ name }) => `the NameServers still listed ${name}`,
  );
}
