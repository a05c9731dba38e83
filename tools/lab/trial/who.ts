import { addressOf, type PlannedServer } from '../cluster/plan-servers.ts';
import { ScenarioError } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { roleOf } from '../settings/overridden-settings.ts';
import type { FaultTrait } from '../settings/step-traits.ts';
import { areaExamples, areaOf, isArea } from './areas.ts';
import { nameAt } from './descriptions.ts';
import type { Trial } from './trial.ts';

type Servers = readonly PlannedServer[];
type Find = (trial: Trial) => Servers | Promise<Servers>;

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

const everyReplica: Find = ({ replicas }) => replicas;
const everyController: Find = ({ controllers }) => controllers;
const everyNamesrv: Find = ({ cluster }) => cluster.plan.servers.filter(({ role }) => role === 'namesrv');
/** The brokers that are held back until a step starts them. */
const newBrokers: Find = ({ replicas, options }) => replicas.filter(({ name }) => options.heldBack?.includes(name));
const oldMaster: Find = ({ faults }) => [faults.lostMaster.server];
const killedControllers: Find = ({ controllers, faults }) =>
  controllers.filter((server) => faults.open.includes(server));

/**
 * Maps each phrase to the servers that it means, resolved when the step runs. Every phrase works in every step with a
 * `{who}` parameter.
 */
const table: Readonly<Record<string, Find>> = {
  'the master': async (trial) => [await trial.master()],
  'the new master': async (trial) => [await newMaster(trial)],
  'the old master': oldMaster,
  'that master': oldMaster,
  'the master before it': ({ faults }) => faults.lostMasters.slice(1, 2),
  'a slave': async (trial) => (await trial.slaves()).slice(0, 1),
  'an electable slave': async (trial) =>
    (await trial.slaves()).filter((server) => trial.electable.includes(server)).slice(0, 1),
  'the slave': async (trial) => {
    const hit = trial.faults.lastSlaveFault;
    return hit === undefined ? (await trial.slaves()).slice(0, 1) : [hit.server];
  },
  'every slave': (trial) => trial.slaves(),
  'every replica': everyReplica,
  'all replicas': everyReplica,
  'every broker': everyReplica,
  'the last broker': ({ running }) => running.slice(0, 1),
  'the learner': ({ electable, replicas }) => replicas.filter((server) => !electable.includes(server)),
  'the new broker': newBrokers,
  'the new brokers': newBrokers,
  'both new brokers': newBrokers,
  'the leading controller': async (trial) => [await leadingController(trial)],
  'a following controller': async (trial) => (await followingControllers(trial)).slice(0, 1),
  'every following controller': followingControllers,
  'the former leader': formerLeader,
  'the former followers': (trial) => trial.controllers.filter((server) => !formerLeader(trial).includes(server)),
  'every controller': everyController,
  'the controllers': everyController,
  'the controller': everyController,
  'the controller that is left': ({ controllers, faults }) =>
    controllers.filter((server) => !faults.open.includes(server)),
  'the killed controllers': killedControllers,
  'the killed controller': killedControllers,
  'every NameServer': everyNamesrv,
  'the NameServer': everyNamesrv,
  it: ({ faults }) => faults.last,
  they: ({ faults }) => faults.open,
};

const countedPhrase = /^(\d+) (\w+?)s?$/;
const counted: Readonly<Record<string, (trial: Trial, count: number) => Promise<Servers>>> = {
  slave: async (trial, count) => (await trial.slaves()).slice(0, count),
  // Select from the end, to spare the first controller and the NameServer that it may be embedded in.
  controller: async ({ cluster }, count) => cluster.running('controller').slice(-count),
};

/** Every phrase for servers, except those with a count such as `2 slaves`. */
export const whoWords = [...Object.keys(table), ...Object.keys(serversByPosition)];
export const countedWords = Object.keys(counted);

const finds = Object.values(table);
/** The phrases to show in lists. Of several synonyms, only the first is included. */
export const listedWords = [
  ...Object.keys(table).filter((_, i) => finds.indexOf(finds[i]!) === i),
  ...Object.keys(serversByPosition),
  ...countedWords.map((kind) => `2 ${kind}s`),
  ...areaExamples,
];

/** Whether a phrase means the current master, which may differ between two lookups. */
export function meansCurrentMaster(who: string): boolean {
  return who === 'the master' || who === 'the new master';
}

const ofMaster: ReadonlySet<Find | undefined> = new Set(
  ['the master', 'the new master', 'the old master', 'the master before it', 'every replica'].map((who) => table[who]),
);
const ofControllers: ReadonlySet<Find | undefined> = new Set(
  [
    'the leading controller',
    'a following controller',
    'every following controller',
    'the former leader',
    'the former followers',
    'every controller',
    'the controller that is left',
    'the killed controllers',
  ].map((who) => table[who]),
);

/** What a phrase names, as far as that is known before the cluster runs. Any broker that may be a slave counts as one. */
export function kindOfServers(who: string): FaultTrait['on'] {
  if (isArea(who)) return 'area';
  const named: string | undefined =
    serversByPosition[who as keyof typeof serversByPosition] ?? countedPhrase.exec(who)?.[2];
  const role = named === undefined ? undefined : roleOf(named);
  if (role === 'controller' || ofControllers.has(table[who])) return 'controller';
  if (role === 'namesrv' || table[who] === everyNamesrv) return 'namesrv';
  return ofMaster.has(table[who]) ? 'master' : 'slave';
}

/** Resolves a phrase to one or more servers. Throws `ScenarioError` if the cluster has too few. */
export async function serversOf(trial: Trial, who: string): Promise<Servers> {
  if (isArea(who)) return areaOf(trial, who).servers;
  const [, count, kind] = countedPhrase.exec(who) ?? [];
  const servers = await findServers(trial, who, Number(count), kind);
  if (servers.length === 0 || (count !== undefined && servers.length < Number(count)))
    throw new ScenarioError(
      `This step needs a server for "${who}", and the cluster has ${servers.length || 'none'} at this point.`,
    );
  return servers;
}

async function findServers(trial: Trial, who: string, count: number, kind?: string): Promise<Servers> {
  if (kind !== undefined) return await counted[kind]!(trial, count);
  const byPosition: string | undefined = serversByPosition[who as keyof typeof serversByPosition];
  // In a user's cluster, the group under test has another name.
  const wanted = byPosition?.replace(/^broker-a(?=-)/, trial.group);
  const place = trial.cluster.plan.servers.find(({ name }) => name === wanted);
  return place === undefined ? ((await table[who]?.(trial)) ?? []) : [place];
}

export async function leadingController(trial: Trial): Promise<PlannedServer> {
  const { cluster } = trial;
  const poll = async () => (await cluster.observer.controllers())[0]!.metadata.controllerLeaderAddress;
  const named = (address: string | null) => cluster.running('controller').find((one) => addressOf(one) === address);
  const isThere = (address: string | null) => named(address) !== undefined;
  return named(
    await until('the controllers have a leader', poll, isThere, trial.within('switch'), (address) =>
      address === null ? 'they reported none' : `they reported ${nameAt(trial, address)}, which is not running`,
    ),
  )!;
}

export async function followingControllers(trial: Trial): Promise<Servers> {
  const leader = await leadingController(trial);
  return trial.cluster.running('controller').filter((server) => server !== leader);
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
