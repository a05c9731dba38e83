import type { Target } from '../../targets/target.ts';
import { isSettingTrue, type Settings } from '../../../base/input/settings-file.ts';
import type { Role } from '../../settings/role.ts';
import type { UpgradePlan } from '../plan.ts';
import { changedGroupsOf } from '../format/changed-groups.ts';
import { rolesOfSelector } from '../format/selectors.ts';
import { isInVersionRange, isAtLeastRelease } from './release-ranges.ts';
import { effectsOf } from '../verbs/verbs.ts';
import { roleModeOf } from '../../cluster/cluster-server.ts';

/** The first release that ignores `aclEnable`. */
const aclEnableIgnoredSince = '5.3.3';

const roleLabels = { fixed: 'fixed roles', elected: 'roles from controllers', dledger: 'roles from DLedger' };
const controllerLabels = {
  apart: 'standalone controllers',
  'in NameServers': 'controllers embedded in NameServers',
  anywhere: 'controllers',
};

/** The facts about a cluster that decide whether a plan applies to it. */
export interface ClusterFacts {
  readonly from: Target;
  readonly to: Target;
  readonly namesrvs: number;
  /** The numbers of standalone and embedded controllers before the upgrade, and of those that join. */
  readonly controllers: { readonly apart: number; readonly within: number; readonly joining: number };
  /** Brokers that run before the upgrade, by group. */
  readonly groups: ReadonlyMap<string, readonly BrokerFacts[]>;
  /** Brokers of groups that join. */
  readonly joining: readonly BrokerFacts[];
}

export interface BrokerFacts {
  readonly name: string;
  readonly roles: UpgradePlan['start']['roles'];
  /** The broker sets `aclEnable`. */
  readonly accounts: boolean;
  /** The broker sets `authenticationEnabled`. */
  readonly users: boolean;
}

export function brokerFacts(name: string, config: Settings): BrokerFacts {
  return {
    name,
    roles: roleModeOf(config),
    accounts: isSettingTrue(config.aclEnable),
    users: isSettingTrue(config.authenticationEnabled),
  };
}

export function upgradedRoles({ stages }: Pick<UpgradePlan, 'stages'>): Set<Role> {
  return new Set(
    stages.flatMap(({ for: place, steps }) =>
      steps
        .filter((step) => effectsOf(step.do).release === 'to')
        .flatMap(({ on }) => rolesOfSelector(on === 'it' ? place : on)),
    ),
  );
}

export function unmetRequirement(plan: UpgradePlan, facts: ClusterFacts): string | null {
  return unmetRequirements(plan, facts)[0] ?? null;
}

/** All reasons why a plan cannot run on a cluster, each as a sentence that begins with "it". */
export function unmetRequirements(plan: UpgradePlan, facts: ClusterFacts): string[] {
  const { from, to, start } = plan;
  const { namesrvs } = facts;
  const { named, isComplete } = changedGroupsOf(plan.stages);
  const changed = isComplete ? named : plan.groups;
  const groups = [...facts.groups].filter(([group]) => changed?.includes(group) ?? true);
  return [
    isInVersionRange(facts.from, from)
      ? null
      : `it upgrades from ${from}, but ${facts.from.name} is ${facts.from.rocketmq}.`,
    isInVersionRange(facts.to, to) ? null : `it upgrades to ${to}, but ${facts.to.name} is ${facts.to.rocketmq}.`,
    namesrvs >= start.namesrvsLeast
      ? null
      : `it needs ${start.namesrvsLeast} NameServers, but the cluster has ${namesrvs}.`,
    firstOf(groups, ([group, replicas]) => groupMisfit(plan, group, replicas)),
    controllersMisfit(plan, facts),
    accessMisfit(plan, facts),
  ].filter((reason) => reason !== null);
}

function groupMisfit({ start }: UpgradePlan, group: string, replicas: readonly BrokerFacts[]): string | null {
  if (replicas.length < start.replicasLeast)
    return `it needs ${start.replicasLeast} replicas in each group, but ${group} has ${replicas.length}.`;
  const other = replicas.find(({ roles }) => roles !== start.roles);
  if (other !== undefined)
    return `it is for brokers with ${roleLabels[start.roles]}, but ${other.name} has ${roleLabels[other.roles]}.`;
  const open = start.accounts ? replicas.find(({ accounts }) => !accounts) : undefined;
  return open === undefined ? null : `it is for brokers with aclEnable=true, but ${open.name} does not set it.`;
}

/** Returns the reason why the plan would silently disable the brokers' access control, or null if it would not. */
function accessMisfit(plan: UpgradePlan, { to, groups, joining }: ClusterFacts): string | null {
  const setsUsers = plan.stages.some(({ steps }) =>
    steps.some((step) => effectsOf(step.do).setKeys?.authenticationEnabled !== undefined),
  );
  const running = [...groups.values()].flat();
  if (setsUsers || !isAtLeastRelease(aclEnableIgnoredSince, to) || !running.some(({ accounts }) => accounts))
    return null;
  const open = [...(upgradedRoles(plan).has('broker') ? running : []), ...joining].find(({ users }) => !users);
  return open === undefined
    ? null
    : `it leaves ${open.name} without access control: aclEnable=true has no effect from ${aclEnableIgnoredSince} on. Remove that line if anyone may send and consume.`;
}

function controllersMisfit({ start }: UpgradePlan, { controllers }: ClusterFacts): string | null {
  const { apart, within, joining } = controllers;
  const present = { none: 0, apart, 'in NameServers': within, anywhere: apart + within };
  if (start.controllers === 'none' && apart + within > 0)
    return `it is for clusters without controllers, but the cluster has ${apart + within}.`;
  if (start.controllers !== 'none' && present[start.controllers] === 0)
    return `it needs ${controllerLabels[start.controllers]}, but the cluster has ${apart} standalone and ${within} embedded in NameServers.`;
  return start.controller === 'joins' && joining === 0
    ? 'it adds controllers, but no new controllers were given.'
    : null;
}

function firstOf<T>(all: readonly T[], reasonOf: (item: T) => string | null): string | null {
  for (const item of all) {
    const reason = reasonOf(item);
    if (reason !== null) return reason;
  }
  return null;
}
