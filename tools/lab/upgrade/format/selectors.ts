import type { Role } from '../../settings/role.ts';

/**
 * What a stage iterates over. A NameServer with an embedded controller counts as a controller, not as a plain
 * NameServer.
 */
export const stageSelectors = [
  'once',
  'each NameServer',
  'each plain NameServer',
  'each controller',
  'each controller, the leader last',
  'each joining controller',
  'each group',
  'each joining group',
  'each joining broker',
  'each slave',
  'each master',
] as const;
export type StageSelector = (typeof stageSelectors)[number];

/**
 * The selectors that say which members a step applies to. In a stage for a group they select only within that group,
 * and in a stage for one process `it` is that process. A controller's data folder is renamed if its configuration names
 * none and the upgrade crosses 5.2.0. `joining` members did not run before the upgrade, and the first of them becomes
 * master.
 */
export const stepSelectors = [
  'it',
  'it if its data folder is renamed',
  'everything',
  'NameServers',
  'joining NameServers',
  'controllers',
  'joining controllers',
  'its controller',
  'its NameServer',
  'replicas',
  'master',
  'slaves',
  'first joining broker',
  'joining brokers',
] as const;
export type StepSelector = (typeof stepSelectors)[number];

/** Other words that a plan may use for a selector. */
export const selectorSynonyms = {
  slave: 'slaves',
  masters: 'master',
  brokers: 'replicas',
  nameservers: 'NameServers',
} as const satisfies Record<string, StepSelector>;

export function rolesOfSelector(selector: StepSelector | StageSelector): Role[] {
  if (selector === 'everything') return ['namesrv', 'controller', 'broker'];
  if (selector.includes('NameServer')) return ['namesrv'];
  return [selector.includes('controller') ? 'controller' : 'broker'];
}

export const isForOneServer = (selector: StageSelector) => selector !== 'once' && !selector.endsWith('group');

/** The servers of a step. */
export interface ServerSelection {
  /** The step's selector. If the step has `names`, this is the kind of the named servers. */
  readonly on: StepSelector;
  readonly names?: readonly string[] | undefined;
  /** Limits `on` to these groups. */
  readonly groups?: readonly string[] | undefined;
}

/** Whether a step names at most one replica of each group, so that the others keep running. */
export const namesSingleReplicas = ({ names, groups }: ServerSelection): boolean =>
  names !== undefined && names.length === (groups?.length ?? 1);
