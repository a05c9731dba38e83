import type { Random } from '../../../reference-impl/base/random.ts';
import { faultTolerantPendingSteps } from '../../lab/actions/clients/pending-messages.ts';
import { failpoints } from '../../lab/faults/failpoint.ts';
import { connectionFaultNames, type FaultName, parseFaultName, faultNames, faults } from '../../lab/faults/faults.ts';
import {
  type Action,
  allFaultedServersSubject,
  faultOperation,
  killedControllers,
  type Operation,
  plannedSwitchStep,
} from './action.ts';
import { faultTemplates, instantiateTemplate } from './fault-templates.ts';
import type { Schedule } from './schedule.ts';
import { faultDurationsMs, operationTrait, settingTrait, type ScheduleTrait, traitOfKind } from './traits.ts';
import { withUpgrade } from './upgrade.ts';
import { trafficChanges } from '../../lab/actions/operator-commands.ts';

export type TraitWeight = (traitOfKind: ScheduleTrait) => number;

/** A weighted random choice. */
type Pick = <T>(choices: readonly T[], traitOf: (choice: T) => ScheduleTrait) => T;

export type FixedScheduleParts = Partial<Omit<Schedule, 'actions' | 'pending'>>;

interface Servers {
  readonly replicas: number;
  readonly controllers: number;
  /** True if the controller is embedded in the only NameServer, so that there are no routes while it is down. */
  readonly isEmbedded?: true;
}

const groups: Readonly<Record<string, Servers>> = {
  '2 replicas under an embedded controller': { replicas: 2, controllers: 1, isEmbedded: true },
  'a group under one controller': { replicas: 2, controllers: 1 },
  'a group under three controllers': { replicas: 2, controllers: 3 },
  '3 replicas under an embedded controller': { replicas: 3, controllers: 1, isEmbedded: true },
  '3 replicas under three controllers': { replicas: 3, controllers: 3 },
};

/**
 * The typical values of these broker settings, from which schedules choose. Listing a value more than once makes it
 * more likely.
 */
const usualValues: Readonly<Record<string, readonly string[]>> = {
  // Mostly `true`, because with `false` nearly every loss is allowed.
  allAckInSyncStateSet: ['true', 'true', 'true', 'false'],
  flushDiskType: ['ASYNC_FLUSH', 'SYNC_FLUSH'],
  inSyncReplicas: ['1', '2'],
  // With 2, a pair refuses writes while one replica is down.
  minInSyncReplicas: ['1', '1', '1', '2'],
  // The small size makes commit log files roll over within seconds.
  mappedFileSizeCommitLog: ['1073741824', '262144'],
};

/** The most common faults in production, which are generated more often than the others. */
const usualFaults: readonly FaultName[] = ['killed', 'killed', 'terminated', 'paused', 'disconnected'];
/** Faults after which another server takes over. */
const failoverFaults: readonly FaultName[] = [...usualFaults, 'no-controllers', 'power-loss'];
/** Faults of a whole machine, which can hit several servers at once. */
const machineFaults: readonly FaultName[] = ['killed', 'terminated', 'paused', 'power-loss'];

const actionsMin = 2;
const actionsMax = 8;
const messageCounts = ['50', '200', '800'];
const quickOrders = [
  'topics are created and get a message each',
  'topics and consumer groups are created',
  plannedSwitchStep,
  ...Object.keys(trafficChanges).map((change) => `an operator ${change}`),
];
/**
 * All operator commands, including the offset reset. The reset is not in `quickOrders` because it waits for the slaves
 * to copy offsets, which Apache RocketMQ's slaves do after 10 s or never.
 */
const orders = [...quickOrders, 'an operator sets a consumer group back'];

/**
 * The odds of two random choices: one in `template` schedules starts from a template, and one in `together` faults hits
 * two servers.
 */
const oneOf = { template: 2, together: 5 };

/** The faults and commands that the target supports. */
interface SupportedOperations {
  readonly faults: readonly FaultName[];
  /** Faults at the failpoints that a server in this role reaches often. */
  readonly atFailpoints: (role: Role) => readonly FaultName[];
  /** Faults after which another server takes over. `lossesTogether` has those that hit several servers at once. */
  readonly losses: readonly FaultName[];
  readonly lossesTogether: readonly FaultName[];
  readonly orders: readonly string[];
}

type Role = 'master' | 'slave' | 'controller';

/**
 * A fault or restart that the schedule has already applied to a server. In step texts, "it" means the server of the
 * last `Hit`, and "the old master" means the server of the last `Hit` on a master.
 */
interface Hit {
  readonly role: Role;
  /** Whether another server takes over from the affected one. */
  readonly isLost: boolean;
  readonly isOpen: boolean;
}

/** Events that are expected soon after a server fails or returns, and so can trigger the next action. */
const consequences = {
  master: [
    'an election begins',
    'another replica is elected',
    'NameServers list another master',
    'a replica leaves the SyncStateSet',
  ],
  slave: ['a replica leaves the SyncStateSet'],
  controller: [],
  return: ['NameServers list another slave', 'a slave is nearly in sync', 'a replica joins the SyncStateSet'],
  // The events to wait for after a replica that may lack messages has returned. Electing that replica would be a bug,
  // and the wait gives the bug time to appear.
  stranger: ['another replica is elected'],
} as const;

/** The predicted state of the cluster, precise enough that most generated actions can be carried out. */
interface State extends Servers {
  readonly hits: readonly Hit[];
  /**
   * How a step refers to the master. Null if there is none until the last master returns, because the others may lack
   * messages.
   */
  readonly leader: 'the master' | 'the new master' | null;
  /** The events that the next action can wait for. */
  readonly soon: readonly string[];
}

const ofMasters = (hits: readonly Hit[]) => hits.filter(({ role }) => role === 'master');
const openOnes = (hits: readonly Hit[]) => hits.filter(({ isOpen }) => isOpen);

/** For each phrase that a recovery step can use as its subject, selects the faults that the recovery ends. */
const returns: Readonly<Record<string, (hits: readonly Hit[]) => readonly Hit[]>> = {
  [allFaultedServersSubject]: openOnes,
  it: (hits) => hits.slice(-1),
  'the old master': (hits) => ofMasters(hits).slice(-1),
  'the master before it': (hits) => ofMasters(hits).slice(-2, -1),
  'the slave': (hits) => hits.filter(({ role }) => role === 'slave').slice(-1),
  [killedControllers]: (hits) => openOnes(hits).filter(({ role }) => role === 'controller'),
};

/**
 * Generates a schedule, deterministically from the random numbers and weights.
 * @param isOwn whether the target is the reference server; other servers support fewer faults
 */
export function generateSchedule(
  random: Random,
  weigh: TraitWeight,
  given: FixedScheduleParts = {},
  isOwn = true,
): Schedule {
  const pick: Pick = (choices, traitOf) => choose(random, choices, (choice) => weigh(traitOf(choice)));
  const possible = possibleOn(isOwn);
  const fits = (group: string, replicas: number) => groups[group]!.replicas >= replicas;
  const fitting = faultTemplates.filter(({ replicas }) => given.group === undefined || fits(given.group, replicas));
  const template = random.int(oneOf.template) === 0 ? fitting[random.int(fitting.length)]! : null;
  const group =
    given.group ??
    pick(
      Object.keys(groups).filter((key) => fits(key, template?.replicas ?? 0)),
      traitOfKind('group'),
    );
  const count = actionsMin + random.int(actionsMax - actionsMin + 1);
  const pickLoss = (who: readonly string[]) =>
    pick(who.length > 1 ? possible.lossesTogether : possible.losses, traitOfKind('fault'));
  const actions = template === null ? [] : instantiateTemplate(template, pickLoss, random);
  const soon = actions.length === 0 ? [] : consequences.return;
  let state: State = { ...groups[group]!, hits: [], leader: 'the master', soon };
  while (actions.length < count) {
    const { operation, next } = generateAction(state, pick, random, possible);
    actions.push({ ...operation, at: actions.length === 0 ? null : generateTrigger(state, pick, random) });
    state = next;
  }
  const settings = given.settings ?? generateSettings(pick);
  const hasPending = given.settings === undefined && keepsPending(settings, actions);
  return {
    ...given,
    group,
    settings,
    ...(hasPending ? { pending: pick(Object.keys(faultTolerantPendingSteps), traitOfKind('pending')) } : {}),
    actions: given.from === undefined ? actions : withUpgrade(actions, random),
  };
}

/** Whether every pending message must complete on time, which requires lossless settings and no clock jump. */
function keepsPending(
  { allAckInSyncStateSet, flushDiskType }: Schedule['settings'],
  actions: readonly Action[],
): boolean {
  const isOnTime = actions.every((action) => action.kind !== 'fault' || action.fault !== 'clock-jump');
  return allAckInSyncStateSet === 'true' && flushDiskType === 'SYNC_FLUSH' && isOnTime;
}

function possibleOn(isOwn: boolean): SupportedOperations {
  const all = faultNames
    .filter((name) => !connectionFaultNames.includes(name))
    .filter((name) => isOwn || faults[name].isOwn !== true);
  const pointsIn = (role: Role) =>
    failpoints.filter(({ reachedBy }) => !isOwn && reachedBy.some((reacher) => reacher === role));
  return {
    faults: all,
    atFailpoints: (role) =>
      pointsIn(role).flatMap(({ name }) => [parseFaultName(`killed@${name}`), parseFaultName(`held@${name}`)]),
    losses: all.filter((fault) => failoverFaults.includes(fault)),
    lossesTogether: all.filter((fault) => machineFaults.includes(fault)),
    orders: isOwn ? orders : quickOrders,
  };
}

function generateSettings(pick: Pick): Record<string, string> {
  return Object.fromEntries(
    Object.entries(usualValues).map(([key, values]) => [key, pick(values, (value) => settingTrait(key, value))]),
  );
}

/** Chooses the event that triggers the next action. Half of the actions have no trigger and follow immediately. */
function generateTrigger({ soon, leader }: State, pick: Pick, random: Random): string | null {
  const counts = leader === null ? [] : messageCounts.map((count) => `${count} more messages are acknowledged`);
  const moments = [...soon, ...counts];
  return random.int(2) === 0 || moments.length === 0 ? null : pick(moments, traitOfKind('trigger'));
}

interface Generated {
  readonly operation: Operation;
  readonly next: State;
}

function generateAction(state: State, pick: Pick, random: Random, possible: SupportedOperations): Generated {
  const { hits, replicas, controllers, isEmbedded, leader } = state;
  const open = openOnes(hits);
  const mustReturn = leader === null || (isEmbedded && availableServers(state).controllers === 0);
  // The more servers are down, the less another fault reveals, so a recovery becomes more likely.
  if (mustReturn || random.int(replicas + controllers) < open.length) return generateRecovery(state, pick);
  if (open.length === 0 && random.int(4) === 0)
    return {
      operation: { kind: 'command', command: pick(possible.orders, traitOfKind('command')) },
      next: { ...state, soon: [] },
    };
  const whom = reachable(leader, availableServers(state));
  const who = pick([...Object.keys(whom), leader], traitOfKind('server'));
  const others = Object.keys(whom).filter((other) => other !== who);
  const isTogether = others.length > 0 && random.int(oneOf.together) === 0;
  const servers = isTogether ? [who, pick(others, traitOfKind('server'))] : [who];
  const fault = pick(
    isTogether
      ? possible.lossesTogether
      : [...possible.faults, ...someOf(possible.atFailpoints(whom[who]!), random), ...usualFaults],
    traitOfKind('fault'),
  );
  const isLost = failoverFaults.includes(fault) || faults[fault].endsProcess === true;
  const roles = servers.map((server) => whom[server]!);
  const isOpen = random.int(2) === 0;
  const after = { ...state, hits: [...hits, ...roles.map((role) => ({ role, isLost, isOpen }))] };
  const hitsMaster = roles.includes('master');
  if (isOpen) {
    const left = availableServers(after);
    const successor = left.controllers > 0 && left.replicas > 0 ? 'the new master' : null;
    const soon = isLost ? [...new Set(roles.flatMap((role) => consequences[role]))] : [];
    return {
      operation: faultOperation(servers, fault),
      next: { ...after, leader: !hitsMaster ? leader : isLost ? successor : 'the master', soon },
    };
  }
  const restarts: Operation[] = isTogether ? [] : [{ kind: 'restart', who }];
  const operation = pick(
    [...restarts, faultOperation(servers, fault, pick(faultDurationsMs, traitOfKind('duration')))],
    operationTrait,
  );
  const isBack = roles.some((role) => role !== 'controller') && (isLost || operation.kind === 'restart');
  return {
    operation,
    next: { ...after, leader: hitsMaster ? 'the master' : leader, soon: isBack ? consequences.return : [] },
  };
}

/** Counts the servers that are still available. Controllers count as 0 without a majority. */
function availableServers({ hits, replicas, controllers }: State): Servers {
  const lost = openOnes(hits).filter(({ isLost }) => isLost);
  const lostControllers = lost.filter(({ role }) => role === 'controller').length;
  return {
    replicas: replicas - (lost.length - lostControllers),
    controllers: lostControllers < controllers / 2 ? controllers - lostControllers : 0,
  };
}

function generateRecovery(state: State, pick: Pick): Generated {
  const { hits } = state;
  const away = Object.keys(returns).filter((who) => openOnes(returns[who]!(hits)).length > 0);
  const operation = pick(
    away.map((who) => ({ kind: 'recovery', who }) as const),
    operationTrait,
  );
  const back = returns[operation.who]!(hits);
  const leader = back.includes(ofMasters(hits).at(-1)!) ? 'the master' : state.leader;
  const next = {
    hits: hits.map((hit) => (back.includes(hit) ? Object.assign({}, hit, { isOpen: false }) : hit)),
    leader,
    soon: leader === null ? consequences.stranger : consequences.return,
  } as const;
  return { operation, next: { ...state, ...next } };
}

/** The step phrases for the servers that can get another fault, with their roles. */
function reachable(leader: string, left: Servers): Readonly<Record<string, Role>> {
  return {
    [leader]: 'master',
    ...(left.replicas > 1 ? { 'a slave': 'slave' } : {}),
    ...(left.controllers > 0 ? { 'the leading controller': 'controller' } : {}),
    ...(left.controllers > 1 ? { 'a following controller': 'controller' } : {}),
  };
}

/** Picks a few of the many failpoint faults at random, so that they do not crowd out all other faults. */
function someOf(all: readonly FaultName[], random: Random): FaultName[] {
  return all.filter(() => random.int(all.length) < 4);
}

function choose<T>(random: Random, choices: readonly T[], weigh: (choice: T) => number): T {
  const weights = choices.map(weigh);
  let left = random.next() * weights.reduce((sum, weight) => sum + weight, 0);
  return choices.find((_, i) => (left -= weights[i]!) < 0) ?? choices.at(-1)!;
}
