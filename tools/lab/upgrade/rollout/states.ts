import type { GroupMode } from '../../settings/step-traits.ts';
import type { UpgradeSide } from '../plan.ts';
import { groupName } from '../scenarios/cluster-site.ts';
import type { Change, Walk } from './walks.ts';

/** What a cluster does in a state, from best to worst. The last three are harmful. */
export const stateOutcomes = [
  'safe',
  'fails over, but a crash can lose data',
  'works, but only one group can fail over',
  'works, but cannot fail over',
  'works, but does not replicate',
  'offline',
  'loses data',
] as const;
export type StateOutcome = (typeof stateOutcomes)[number];

export const isHarmful = (outcome: StateOutcome): boolean =>
  stateOutcomes.indexOf(outcome) >= stateOutcomes.indexOf('works, but does not replicate');

export interface ServerState {
  readonly name: string;
  /** Null for a NameServer, which has no mode either. */
  readonly group: string | null;
  readonly mode: GroupMode | null;
  readonly side: UpgradeSide;
  readonly hasController: boolean;
}

/** The changes that have been made, in the order in which their walk lists them. */
export type State = readonly Change[];

export const stateId = (state: State): string => state.map(({ name }) => name).join('+') || 'start';

/** Each change that can be made in a state, with the state that it leads to. */
export function stepsFrom(walk: Walk, state: State): { readonly change: Change; readonly next: State }[] {
  const isMade = (name: string) => state.some((made) => made.name === name);
  return walk.changes
    .filter(({ name, after }) => !isMade(name) && after.every(isMade))
    .map((change) => ({ change, next: walk.changes.filter((other) => other === change || isMade(other.name)) }));
}

/** Every state of a walk. Those with fewer changes come first. */
export function statesOf(walk: Walk): State[] {
  const states = new Map<string, State>([[stateId([]), []]]);
  // The loop also reaches the entries that it adds.
  for (const state of states.values()) for (const { next } of stepsFrom(walk, state)) states.set(stateId(next), next);
  return [...states.values()];
}

export function serversIn(walk: Walk, state: State): ServerState[] {
  const changed = (server: ServerState, { kind, servers }: Change): ServerState => {
    if (!servers.includes(server.name)) return server;
    if (kind === 'embed controller') return { ...server, hasController: true };
    return { ...server, side: 'to', mode: kind === 'upgrade' ? server.mode : 'elected' };
  };
  return initialServers(walk).map((server) => state.reduce(changed, server));
}

function initialServers({ shape, roles, hasNewNamesrvs }: Walk): ServerState[] {
  const namesrv = (i: number): ServerState => ({
    name: `namesrv-${i}`,
    group: null,
    mode: null,
    side: hasNewNamesrvs ? 'to' : 'from',
    hasController: i < shape.controllers && !shape.embedsLater,
  });
  const broker = (group: string, i: number): ServerState => ({
    name: `${group}-${i}`,
    group,
    mode: roles,
    side: 'from',
    hasController: false,
  });
  const upTo = (length: number) => Array.from({ length }, (_, i) => i);
  const groups = upTo(shape.groups).map(groupName);
  return [
    ...upTo(shape.namesrvs).map(namesrv),
    ...groups.flatMap((group) => upTo(shape.replicas).map((i) => broker(group, i))),
  ];
}

/** The modes of each group's replicas, by group. The first replica is the master as long as roles are fixed. */
export function modesByGroup(servers: readonly ServerState[]): Map<string, GroupMode[]> {
  const brokers = servers.filter(({ group }) => group !== null);
  const byGroup = Map.groupBy(brokers, ({ group }) => group!);
  return new Map(Array.from(byGroup, ([group, replicas]) => [group, replicas.map(({ mode }) => mode!)]));
}

/** What follows from the guide: releases may be mixed, modes may not, and controller mode needs a controller. */
export function expectedOutcome(servers: readonly ServerState[]): StateOutcome {
  const groups = [...modesByGroup(servers).values()];
  if (groups.flat().includes('elected') && !servers.some(({ hasController }) => hasController)) return 'offline';
  const mixed = groups.find((modes) => new Set(modes).size > 1);
  if (mixed !== undefined) return mixed[0] === 'fixed' ? 'loses data' : 'works, but does not replicate';
  return outcomeOfFailovers(groups.map(([mode]) => mode !== 'fixed'));
}

/** @param failsOver whether each group of a working cluster fails over */
export function outcomeOfFailovers(failsOver: readonly boolean[]): StateOutcome {
  if (!failsOver.includes(false)) return 'safe';
  return failsOver.includes(true) ? 'works, but only one group can fail over' : 'works, but cannot fail over';
}

/** Describes the servers of each part of a walk, such as `{ master: 'old', slave: 'new' }`. */
export function describeParts(walk: Walk, state: State): Record<string, string> {
  const servers = serversIn(walk, state);
  const textOf = (name: string) => {
    const { side, mode, hasController } = servers.find((server) => server.name === name)!;
    if (mode !== null && mode !== walk.roles) return 'controller mode';
    return `${side === 'from' ? 'old' : 'new'}${hasController && walk.shape.embedsLater ? '+controller' : ''}`;
  };
  const partText = (texts: readonly string[]) => (new Set(texts).size === 1 ? texts[0]! : texts.join(', '));
  return Object.fromEntries(Object.entries(walk.parts).map(([part, names]) => [part, partText(names.map(textOf))]));
}

export function stateText(parts: Readonly<Record<string, string>>): string {
  return Array.from(Object.entries(parts), ([part, text]) => `${part}: ${text}`).join('; ');
}
