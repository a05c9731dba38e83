import { lt } from 'semver';
import { currentLanguage, t } from '../../../base/text/language.ts';
import type { Role } from '../../../lab/settings/role.ts';
import type { Target } from '../../../lab/targets/target.ts';
import {
  brokerFacts,
  type ClusterFacts,
  unmetRequirements,
  upgradedRoles,
} from '../../../lab/upgrade/script/plan-requirements.ts';
import { isInVersionRange } from '../../../lab/upgrade/script/release-ranges.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { type SiteMember } from '../../../lab/upgrade/site.ts';
import {
  planAddsControllers,
  describeMissingFiles,
  whyControllersCannotMove,
  whyAddedFilesDoNotFit,
} from '../site/joining.ts';
import { type DeployedServer, settingsOfConfFile, type UpgradeInput } from '../site/server.ts';
import { hasNothingToDo, remainingPlan, whyGroupsDoNotFit } from './difference.ts';
import { whyControllersCannotBeEmbedded } from './embedded-controllers.ts';
import type { PlannedFiles } from './new-files.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';

export interface PlanFit {
  readonly plan: UpgradePlan;
  /** The first of `reasons`; null if the plan fits. */
  readonly reason: string | null;
  /** All reasons why the plan does not fit, as sentences that begin with "it". */
  readonly reasons: readonly string[];
  /** If missing files are the only obstacle, a description of them and the option that passes them; otherwise null. */
  readonly needs: string | null;
  /** True if the cluster is already as the plan would leave it. */
  readonly isDone?: true;
}

const alreadyDone = 'it has nothing to do.';

export function planFitOf(whole: UpgradePlan, upgrade: UpgradeInput): PlanFit {
  const { servers, from, to } = upgrade;
  const plan = remainingPlan(whole, upgrade);
  const facts = factsOf(servers, planAddsControllers(plan), from, to);
  const { apart, within, joining } = facts.controllers;
  const lacksControllers = plan.start.controller !== 'none' && apart + within + joining === 0;
  const supposed = {
    ...facts,
    controllers: planAddsControllers(plan) ? { ...none, joining: 1 } : { ...none, apart: 1 },
  };
  const misfits = [
    ...unmetRequirements(plan, lacksControllers ? supposed : facts),
    releaseMisfit(plan, from, to),
    whyGroupsDoNotFit(plan, upgrade),
    whyAddedFilesDoNotFit(plan, servers),
    whyControllersCannotMove(plan, servers),
    whyControllersCannotBeEmbedded(plan, servers),
  ].filter((reason) => reason !== null);
  const missing = lacksControllers
    ? `the controllers' configuration files: --controller <files>${plan.start.roles === 'elected' ? '' : ', or --controllers <hosts> to generate them'}`
    : describeMissingFiles(plan, servers);
  if (isInVersionRange(to, plan.to) && hasNothingToDo(plan, upgrade))
    return { plan, reason: alreadyDone, reasons: [alreadyDone], needs: null, isDone: true };
  const reasons = missing === null ? misfits : [...misfits, `it needs ${missing}`];
  return { plan, reason: reasons[0] ?? null, reasons, needs: misfits.length === 0 ? missing : null };
}

/**
 * Returns the plan with the fewest reasons why it does not fit. A plan ranks last if it is for another way of assigning
 * broker roles, or if it keeps the release although an upgrade was requested.
 */
export function closestPlanFit(fits: readonly PlanFit[], { servers, from, to }: UpgradeInput): PlanFit {
  const roles = new Set(
    servers.filter(({ role }) => role === 'broker').map(({ file }) => roleModeOf(settingsOfConfFile(file))),
  );
  const isOther = ({ start, stages }: UpgradePlan) =>
    !roles.has(start.roles) || (from.name !== to.name && upgradedRoles({ stages }).size === 0);
  const distance = ({ plan, reasons }: PlanFit) => reasons.length + (isOther(plan) ? fits.length : 0);
  // The sort is stable, so the recommended plan wins a tie.
  return fits.toSorted((a, b) => distance(a) - distance(b))[0]!;
}

const none = { apart: 0, within: 0, joining: 0 };

/**
 * Returns the kinds of servers that a plan leaves on the old release (`left`) and those that it expects to run the new
 * one already (`done`).
 */
export function planScopeOf({ start, stages }: UpgradePlan): Record<'left' | 'done', Role[]> {
  const upgraded = upgradedRoles({ stages });
  const present = (Object.keys(pluralRoleNames) as Role[]).filter((role) => ['from', 'to'].includes(start[role]));
  return {
    // Groups that are replaced by new groups are retired, so they do not count as left on the old release.
    left: present.filter((role) => start[role] === 'from' && !upgraded.has(role) && !start.groupsJoin),
    done: upgraded.size === 0 ? [] : present.filter((role) => start[role] === 'to'),
  };
}

/**
 * Says which servers the steps do not upgrade, so that the user does not mistake a partial upgrade for a complete one.
 */
export function planScopeText({
  members,
  script,
  from,
  to,
}: Pick<PlannedFiles, 'members' | 'script'> & Pick<UpgradeInput, 'from' | 'to'>): string[] {
  const states = script.at(-1)?.states;
  if (states === undefined || from.name === to.name) return [];
  const running = members.filter((member) => states.after(member).process !== null);
  const unswitched = running.filter((member) => !member.joins && !states.after(member).isSwitched);
  const left = unswitched.filter((member) => states.after(member).target === from);
  const done = unswitched.filter((member) => states.after(member).target === to);
  const namesOf = (some: readonly SiteMember[]) => {
    const names = [...Map.groupBy(some, ({ role }) => role)].flatMap(([role, same]) =>
      same.length === running.filter((member) => member.role === role).length
        ? t`the ${pluralRoleNames[role]}`
        : same.map(({ name }) => name),
    );
    return new Intl.ListFormat(currentLanguage()).format(names);
  };
  return [
    ...(left.length === 0 ? [] : [t`This plan leaves ${namesOf(left)} on ${releaseOf(from)}.`]),
    ...(done.length === 0 || unswitched.length === running.length
      ? []
      : [t`This plan assumes that ${namesOf(done)} already run ${releaseOf(to)}. Their upgrade is not rehearsed.`]),
  ];
}

const releaseOf = ({ isReference, rocketmq, name }: Target) => (isReference ? rocketmq : name);

export const pluralRoleNames: Readonly<Record<Role, string>> = {
  namesrv: 'NameServers',
  controller: 'controllers',
  broker: 'brokers',
};

/**
 * Returns why the plan does not suit the two releases, or null. An upgrade plan needs a newer `to`, or the same release
 * with other source patches; any other plan needs equal releases. A target's release may be unknown.
 */
function releaseMisfit({ start, mayKeepRelease }: UpgradePlan, from: Target, to: Target): string | null {
  if (mayKeepRelease && from.rocketmq === to.rocketmq) return null;
  const upgrades = [start.namesrv, start.controller, start.broker].includes('from');
  if (!upgrades)
    return from.rocketmq === to.rocketmq
      ? null
      : `it does not change the release. Use ${from.name} or ${to.name} for both --from and --to.`;
  if (from.rocketmq === null || to.rocketmq === null || lt(from.rocketmq, to.rocketmq)) return null;
  const patchesOf = ({ series, patches = [] }: Target) => series ?? patches.join();
  if (from.rocketmq === to.rocketmq && patchesOf(from) !== patchesOf(to)) return null;
  const which =
    from.name === to.name ? `--from and --to are both ${to.name}` : `${to.name} is not newer than ${from.name}`;
  return `it upgrades to a newer release, but ${which}.`;
}

function factsOf(servers: readonly DeployedServer[], controllersJoin: boolean, from: Target, to: Target): ClusterFacts {
  const count = (joining: boolean) =>
    servers.filter(({ role, joins }) => role === 'controller' && (controllersJoin || joins) === joining).length;
  const namesrvs = servers.filter(({ role }) => role === 'namesrv');
  const within = namesrvs.filter(({ controllerAddress }) => controllerAddress !== null).length;
  const joining = servers.filter(({ role, joins }) => role === 'broker' && joins);
  const brokers = servers.filter(({ role, joins }) => role === 'broker' && !joins);
  const factsOfBroker = ({ name, file }: DeployedServer) => brokerFacts(name, settingsOfConfFile(file));
  return {
    from,
    to,
    namesrvs: namesrvs.length,
    controllers: { apart: count(false), within, joining: count(true) },
    groups: new Map(
      [...Map.groupBy(brokers, ({ group }) => group!)].map(([group, replicas]) => [group, replicas.map(factsOfBroker)]),
    ),
    joining: joining.map(factsOfBroker),
  };
}
