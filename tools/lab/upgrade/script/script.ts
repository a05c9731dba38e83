import { SetupError } from '../../../base/errors.ts';
import { type BrokerFacts, brokerFacts, type ClusterFacts, unmetRequirement } from './plan-requirements.ts';
import type { PlanStep, UpgradePlan } from '../plan.ts';
import { PlannedState } from '../state/planned-state.ts';
import { hasKnownIssue, isInVersionRange } from './release-ranges.ts';
import { ScriptBuilder } from './script-builder.ts';
import type { InitialMasters, ScriptStep } from './script-step.ts';
import { selectedSiteMembers, type StageRun, stageRunsOf } from './selection.ts';
import { hostsController, type Site, type SiteMember } from '../site.ts';
import { configuredBrokerRole } from './synchronous-replication.ts';
import type { Effects } from '../effects.ts';
import { effectsOf } from '../verbs/verbs.ts';

export type { InitialMasters, ScriptStep } from './script-step.ts';

/** Masters of all groups that run before the upgrade, and the leading controller. Throws while a group has none. */
export async function findInitialMasters(site: Site): Promise<InitialMasters> {
  const groups = site.groups(false);
  const masterOf = async (group: string) => site.configuredMaster(group) ?? (await site.servingMaster(group));
  const masters = await Promise.all(groups.map(async (group) => [group, await masterOf(group)] as const));
  return Object.assign(new Map(masters), { leader: await site.leadingController() });
}

/** Expands a plan into its steps for a site. Throws `SetupError` if the plan does not fit the site. */
export function expandPlanToScript(plan: UpgradePlan, site: Site, masters: InitialMasters): ScriptStep[] {
  const unmet = unmetRequirement(plan, factsOf(site));
  if (unmet !== null) throw new SetupError(`The plan "${plan.name}" does not fit: ${unmet}`);
  const runs = stageRunsOf(plan.stages, site, masters).filter((run) => isStillDue(run, plan, site));
  const hasOtherGroups = site.groups(false).length > 1;
  const keepsRelease = plan.mayKeepRelease && site.from.name === site.to.name;
  // Some steps are needless if the release stays the same. The step that completes the settings is needless only if the
  // group already is in controller mode, because a group that enters it needs other settings to stay synchronous.
  const isNeedless = ({ accounts, files }: Effects) =>
    accounts === 'copies files' || (files === 'completes' && plan.start.roles === 'elected');
  const applies = ({ do: action, avoids, onlyTo, onlyWithOtherGroups }: PlanStep) =>
    (hasOtherGroups || !onlyWithOtherGroups) &&
    !(keepsRelease && isNeedless(effectsOf(action))) &&
    (avoids === undefined || hasKnownIssue(site.to, avoids)) &&
    (onlyTo === undefined || isInVersionRange(site.to, onlyTo));
  const isPlanned = ({ group, replaces }: SiteMember) => isGroupPlanned(plan, replaces ?? group);
  const steps = withRepeatedUpgrades(
    runs.flatMap((run) =>
      run.stage.steps.filter(applies).map((step) => ({
        run,
        step,
        selected: selectedSiteMembers(step, run.place, site, masters).filter(isPlanned),
      })),
    ),
    keepsRelease,
  );
  const upgraded = new Set(
    steps.flatMap(({ step, selected, isRepeated }) =>
      effectsOf(step.do).release !== undefined && !isRepeated ? selected : [],
    ),
  );
  const builder = new ScriptBuilder(new PlannedState(plan, site, masters), masters, upgraded);
  for (const { run, step, selected, isRepeated } of steps) builder.add(run, step, selected, isRepeated);
  return builder.finish();
}

const isGroupPlanned = ({ groups }: UpgradePlan, group: string | null): boolean =>
  group === null || (groups?.includes(group) ?? true);

/** False for a run on a group that the plan leaves out, and for one that would restart a server only to upgrade it again. */
function isStillDue({ stage, place: { member, groups } }: StageRun, plan: UpgradePlan, site: Site): boolean {
  if (member === null)
    return stage.for === 'once' || isGroupPlanned(plan, site.replicas(groups[0]!)[0]!.replaces ?? groups[0]!);
  if (!isGroupPlanned(plan, member.replaces ?? member.group)) return false;
  const edits = stage.steps
    .filter(({ on }) => on === 'it')
    .map((step) => effectsOf(step.do))
    .filter(({ files, store }) => (files ?? store) !== undefined);
  return !(member.runs === 'to' && edits.length > 0 && edits.every(({ release }) => release === 'to'));
}

/**
 * Marks as repeated each step that switches servers to the release that they already have, because the release does not
 * change, or an earlier window or an included plan has switched them. Such servers are left out of the other steps.
 */
function withRepeatedUpgrades<S extends { readonly step: PlanStep; readonly selected: readonly SiteMember[] }>(
  steps: readonly S[],
  keepsRelease: boolean,
): (S & { readonly isRepeated: boolean })[] {
  const releases = new Map<SiteMember, 'from' | 'to'>();
  return steps.map((selectedStep) => {
    const { step, selected } = selectedStep;
    const release = selected.length > 0 ? (effectsOf(step.do).release ?? null) : null;
    if (release === null) return { ...selectedStep, isRepeated: false };
    const switched = selected.filter((member) => (releases.get(member) ?? member.runs) !== release);
    for (const member of selected) releases.set(member, release);
    if (keepsRelease || switched.length === 0) return { ...selectedStep, isRepeated: true };
    return { ...selectedStep, selected: switched, isRepeated: false };
  });
}

function factsOf(site: Site): ClusterFacts {
  const running = site.members.filter(({ joins }) => !joins);
  const controllers = running.filter((member) => hostsController(member));
  const count = (role: SiteMember['role'], among: readonly SiteMember[]) =>
    among.filter((member) => member.role === role).length;
  const isAboutToEmbed = (member: SiteMember) =>
    !hostsController(member) && !controllers.some(({ address }) => address === member.controllerAddress);
  const replicas = (group: string): BrokerFacts[] =>
    site.replicas(group).map(({ name, prepared: { config } }) => brokerFacts(name, config));
  return {
    from: site.from,
    to: site.to,
    namesrvs: count('namesrv', running),
    controllers: {
      apart: count('controller', controllers),
      within: count('namesrv', controllers),
      joining: site.withControllerAddress.filter((member) => member.joins || isAboutToEmbed(member)).length,
    },
    groups: new Map(site.groups(false).map((group) => [group, replicas(group)])),
    joining: site.groups(true).flatMap(replicas),
  };
}

/**
 * Returns the master that each group is expected to have, without querying any server. If masters are elected, the
 * first replica is assumed.
 */
export function expectedMasters(site: Site): InitialMasters {
  return new Map(
    site.groups(false).map((group) => {
      const replicas = site.replicas(group).filter(({ joins }) => !joins);
      const hinted = replicas.find(({ prepared }) => configuredBrokerRole(prepared.config).endsWith('_MASTER'));
      return [group, site.configuredMaster(group) ?? hinted ?? replicas[0]!] as const;
    }),
  );
}
