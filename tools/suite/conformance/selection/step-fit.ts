// Goes through a scenario's steps in order, and finds those that cannot work at their position. A step is allowed if
// that cannot be determined.
import type { Settings } from '../../../base/input/settings-file.ts';
import { whyOwnSettingIsReplaced, whySettingIsReplaced } from '../../../lab/settings/assigned-keys.ts';
import { placedProcesses } from '../../../lab/settings/placement.ts';
import type { Role } from '../../../lab/settings/role.ts';
import {
  trafficPrerequisites,
  lateSettingsText,
  prerequisites,
  unawaitedSlaveText,
  type ServerCounts,
  settingPrerequisite,
  type StepRequirements,
  type StepTraits,
  type SubjectKind,
  wrongModeText,
} from '../../../lab/settings/step-traits.ts';
import type { Topology } from '../../../lab/settings/topology.ts';
import { parseServerPhrase } from '../../../lab/trial/who.ts';

/** A step of a scenario, with its traits. */
export interface PlacedStep extends StepTraits {
  readonly text: string;
  readonly line: number | undefined;
  /** The values of the step's `{who}` parameters. */
  readonly whos: readonly string[];
  readonly isUndefined?: true;
}

export interface MisplacedStep {
  readonly step: PlacedStep;
  /** Why the step cannot work there, and how to correct it. */
  readonly text: string;
}

/** What the steps so far have done. */
interface Situation {
  readonly start: PlacedStep | undefined;
  /** The scenario's topology. It is set even for the steps that come before the cluster starts. */
  readonly topology: Topology | undefined;
  readonly earlier: readonly PlacedStep[];
  readonly given: ReadonlySet<string>;
  readonly endedBy: ReadonlyMap<string, PlacedStep>;
}

export function startsCluster({ topology, clusterFiles, plan }: StepTraits): boolean {
  return (topology ?? clusterFiles ?? plan) !== undefined;
}

/**
 * Returns the steps that cannot work at their position in the scenario.
 * @param topology undefined if the scenario starts no cluster, or if its topology cannot be read
 * @param ofProfile the brokers' settings in the run's profile
 */
export function findMisplacedSteps(
  steps: readonly PlacedStep[],
  topology: Topology | undefined,
  ofProfile: Settings = {},
): MisplacedStep[] {
  const given = new Set([...settingPrerequisites('broker', ofProfile), ...(topology ? settingsIn(topology) : [])]);
  const endedBy = new Map<string, PlacedStep>();
  const misfits: MisplacedStep[] = [];
  let start: PlacedStep | undefined;
  for (const [i, step] of steps.entries()) {
    if (step.isUndefined) break;
    const text = whyMisfit(step, { start, topology, earlier: steps.slice(0, i), given, endedBy });
    if (text !== null) misfits.push({ step, text });
    // Stop at a step that lacks a running cluster, because every later step would be reported for the same reason.
    if (text !== null && start === undefined && step.place === undefined) break;
    if (startsCluster(step)) start ??= step;
    for (const prerequisite of givenBy(step)) {
      given.add(prerequisite);
      endedBy.delete(prerequisite);
    }
    for (const prerequisite of step.ends ?? []) endedBy.set(prerequisite, step);
  }
  return misfits;
}

function whyMisfit(step: PlacedStep, situation: Situation): string | null {
  const reasons = [
    step.mistake ?? null,
    wrongPlace(step, situation),
    replacedSetting(step, situation),
    step.ownsTraffic && situation.given.has(prerequisites.traffic) ? secondTrafficText : null,
    step.expectsFailedSends ? unawaitedSlave(situation) : null,
    unmetRequirement(step, situation),
    ...step.whos.flatMap((who) => [wrongSubject(who, step.subjects), unmetBySubject(who, situation)]),
  ];
  return reasons.find((reason) => reason !== null) ?? null;
}

function replacedSetting(step: PlacedStep, { topology }: Situation): string | null {
  if (topology !== undefined && step.topology !== undefined) return whyOwnSettingIsReplaced(topology);
  const { role, settings = {}, isOfOneProcess } = step;
  return role === undefined || isOfOneProcess ? null : whySettingIsReplaced(role, settings, topology);
}

const secondTrafficText =
  'This step starts the traffic, but an earlier step has started it. Remove ", with traffic" there.';

/** The settings with which a master of release 5 can wait for a slave, whatever their values. */
const waitingSettings = /^brokers with (allAckInSyncStateSet|inSyncReplicas|minInSyncReplicas)=/;

function unawaitedSlave({ topology, given, earlier }: Situation): string | null {
  const group = topology?.brokers[0];
  if (group === undefined || group.release === 'old' || group.roles === 'dledger') return null;
  const faults = earlier.flatMap((step) => step.faults ?? []);
  const hasOtherCause = faults.some(({ on }) => on !== 'slave') || earlier.some(({ reconfigures }) => reconfigures);
  if (faults.length === 0 || hasOtherCause || [...given].some((text) => waitingSettings.test(text))) return null;
  return unawaitedSlaveText('the master', group.roles);
}

function wrongPlace(step: PlacedStep, { start }: Situation): string | null {
  const { place } = step;
  if (place === 'anywhere') return null;
  if (place === 'before the start') return start === undefined ? null : lateSettingsText;
  if (startsCluster(step))
    return start === undefined
      ? null
      : `A scenario has one cluster, which "${start.text}" has started. Remove one of the two steps.`;
  const isUpgrade = start?.plan !== undefined;
  if (place === 'in an upgrade')
    return isUpgrade
      ? null
      : 'This step needs a cluster to upgrade. Begin with "Given a cluster of …, with traffic, before the upgrade plan …".';
  if (isUpgrade)
    return 'This step does not work in a scenario with an upgrade plan. Use the steps of the topic "upgrades".';
  return start === undefined
    ? 'No earlier step starts a cluster. Add one, such as "Given a group under one controller, with traffic".'
    : null;
}

function unmetRequirement(requirements: StepRequirements, { topology, given, endedBy }: Situation): string | null {
  const ofCluster = topology === undefined ? null : unmetByCluster(requirements, topology);
  if (ofCluster !== null) return ofCluster;
  for (const need of requirements.needs ?? []) {
    const ender = endedBy.get(need);
    if (ender !== undefined) return `"${ender.text}" has ended what this step needs. Add "And ${need}" before it.`;
    // If the topology could not be read, assume that it has any required setting.
    if (given.has(need) || (topology === undefined && need.includes('='))) continue;
    const otherwise =
      requirements.modes === undefined && requirements.instead !== undefined
        ? ` Or write "${requirements.instead}".`
        : '';
    return `This step needs an earlier one: ${need}.${otherwise}`;
  }
  return null;
}

const serverNames: Readonly<Record<keyof ServerCounts, string>> = {
  broker: 'replicas in its first group',
  controller: 'controllers',
  namesrv: 'NameServers',
  group: 'groups',
};
const largerClusters: Readonly<Record<keyof ServerCounts, string>> = {
  broker: '3 replicas under an embedded controller',
  controller: 'a group under three controllers',
  namesrv: 'a group of 2 controller-mode brokers with three new NameServers with embedded controllers',
  group: 'two groups under an embedded controller',
};

function unmetByCluster(requirements: StepRequirements, topology: Topology): string | null {
  const [group] = topology.brokers;
  if (group === undefined) return null;
  const wrongMode = wrongModeText(requirements, group.roles);
  if (wrongMode !== null) return wrongMode;
  if (requirements.needsRelease5 && group.release === 'old')
    return 'This step needs brokers of release 5, but the scenario has old ones. Start new brokers, or remove the step.';
  const counts = serverCounts(topology);
  for (const [kind, least] of Object.entries(requirements.least ?? {}) as [keyof ServerCounts, number][])
    if (counts[kind] < least)
      return `The cluster has too few ${serverNames[kind]} for this step: ${counts[kind]} instead of ${least}. Start a larger one, such as "${largerClusters[kind]}".`;
  return null;
}

function serverCounts({ namesrvs, controllers, brokers }: Topology): ServerCounts {
  return {
    broker: brokers[0]!.replicas,
    controller: controllers.length + namesrvs.filter(({ controller }) => controller).length,
    namesrv: namesrvs.length,
    group: brokers.length,
  };
}

const kindTexts: Readonly<Record<SubjectKind, { readonly names: string; readonly example: string }>> = {
  master: { names: 'the current master', example: 'the master' },
  slave: { names: 'a running slave', example: 'a slave' },
  replica: { names: 'a replica', example: 'the slave' },
  'all replicas': { names: 'the master and its slaves', example: 'every replica' },
  outsider: { names: 'a broker of another group', example: 'the master of the other group' },
  controller: { names: 'a controller', example: 'the controllers' },
  namesrv: { names: 'a NameServer', example: 'every NameServer' },
};

function wrongSubject(who: string, allowed: readonly SubjectKind[] | undefined): string | null {
  const { kind } = parseServerPhrase(who);
  if (kind === null || allowed === undefined || allowed.includes(kind)) return null;
  const examples = allowed.map((other) => `"${kindTexts[other].example}"`);
  if (allowed.includes('replica')) examples.push('"the old master"');
  return `This step does not apply to "${who}", which names ${kindTexts[kind].names}. Write, for example, ${examples.join(' or ')}.`;
}

function unmetBySubject(who: string, situation: Situation): string | null {
  const reason = unmetRequirement(parseServerPhrase(who), situation);
  return reason === null ? null : `There is no server for "${who}". ${reason}`;
}

function givenBy({ text, gives = [], hasTraffic, role, settings = {} }: PlacedStep): string[] {
  const ofTraffic = hasTraffic ? trafficPrerequisites : [];
  return [text, ...gives, ...ofTraffic, ...(role === undefined ? [] : settingPrerequisites(role, settings))];
}

function settingsIn(topology: Topology): string[] {
  // A slave of release 4 serves reads whatever its settings.
  const implied = topology.brokers[0]?.release === 'old' ? [settingPrerequisite('broker', 'slaveReadEnable')] : [];
  const stated = placedProcesses(topology).flatMap(({ roles, config }) =>
    roles.flatMap((role) => settingPrerequisites(role, config)),
  );
  return [...implied, ...stated];
}

function settingPrerequisites(role: Role, settings: Settings): string[] {
  return Object.entries(settings).map(([key, value]) => settingPrerequisite(role, key, value));
}
