// Limits a plan to the difference between the cluster's present state and the state in which the plan ends.
import { SetupError } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { didYouMean } from '../../../base/text/nearest.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';
import { changedGroupsOf } from '../../../lab/upgrade/format/changed-groups.ts';
import { goesBack, type UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { upgradedRoles } from '../../../lab/upgrade/script/plan-requirements.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import { isElectedBroker } from '../site/present-releases.ts';
import { type DeployedServer, settingsOfConfFile, type UpgradeInput } from '../site/server.ts';

const runningGroupsOf = (servers: readonly DeployedServer[]): Map<string, DeployedServer[]> =>
  Map.groupBy(
    servers.filter(({ role, joins }) => role === 'broker' && !joins),
    ({ group }) => group!,
  );

/** Returns the groups that `--group` names. Throws `SetupError` for an unknown one. */
export function parseGroupOption(lists: readonly string[], servers: readonly DeployedServer[]): string[] {
  const known = [...runningGroupsOf(servers).keys()];
  const names = lists.flatMap((list) => list.split(',')).map((name) => name.trim());
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return names;
  throw new SetupError(
    `--group ${unknown}: your files have no such group.${didYouMean(unknown, known)} Groups: ${known.join(', ')}.`,
  );
}

/** The groups that already have the release and the mode to which a plan would take them. */
export function finishedGroups(plan: UpgradePlan, { servers, from, to }: UpgradeInput): string[] {
  const effects = plan.stages.flatMap(({ steps }) => steps.map((step) => effectsOf(step.do)));
  const entersMode = effects.some(({ setKeys }) => isSettingTrue(setKeys?.enableControllerMode));
  const upgrades = from.rocketmq !== to.rocketmq && upgradedRoles(plan).has('broker');
  if (goesBack(plan) || !(entersMode || upgrades)) return [];
  const mode = entersMode ? 'elected' : plan.start.roles;
  // A plan that enters the mode from controller mode converts a group, as one from 5.1.0 does.
  const changesMode = mode !== plan.start.roles;
  if (!changesMode && !upgrades) return [];
  const isThere = ({ file, runs }: DeployedServer) =>
    roleModeOf(settingsOfConfFile(file)) === mode && (!upgrades || runs === 'to');
  const { named } = changedGroupsOf(plan.stages);
  return [...runningGroupsOf(servers)]
    .filter(([group, replicas]) => !named.includes(group) && replicas.every(isThere))
    .map(([group]) => group);
}

/** Returns the plan for the groups that are asked for and not finished, on the controllers that already run. */
export function remainingPlan(plan: UpgradePlan, upgrade: UpgradeInput): UpgradePlan {
  const { servers, groups: asked } = upgrade;
  const finished = finishedGroups(plan, upgrade);
  if (asked === undefined && finished.length === 0) return plan;
  const groups = (asked ?? [...runningGroupsOf(servers).keys()]).filter((group) => !finished.includes(group));
  const hasControllers = plan.start.controller === 'joins' && servers.some(isElectedBroker);
  const start = hasControllers ? ({ ...plan.start, controller: 'to', controllers: 'anywhere' } as const) : plan.start;
  return { ...plan, start, groups };
}

/** Whether every server that a plan would change is already as the plan would leave it. */
export function hasNothingToDo(plan: UpgradePlan, { servers, from, to }: UpgradeInput): boolean {
  const roles = from.rocketmq === to.rocketmq ? new Set() : upgradedRoles(plan);
  const areGroupsDone = changedGroupsOf(plan.stages).changesAny ? plan.groups?.length === 0 : roles.size > 0;
  const isUpgraded = ({ role, controllerAddress }: DeployedServer) =>
    role !== 'broker' && (roles.has(role) || (controllerAddress !== null && roles.has('controller')));
  return areGroupsDone && !servers.some((server) => server.joins || (isUpgraded(server) && server.runs !== 'to'));
}

/** Why `--group` cannot be applied to a plan, or null. */
export function whyGroupsDoNotFit(plan: UpgradePlan, { groups }: UpgradeInput): string | null {
  if (groups === undefined) return null;
  const { named, changesAny } = changedGroupsOf(plan.stages);
  if (!changesAny) return 'it changes no broker group, but --group names one.';
  const other = named.find((group) => !groups.includes(group));
  return other === undefined ? null : `it has steps for ${other}, which --group leaves out.`;
}
