// A plan that adds or retires NameServers has two lists of them: the one for its commands, and the one for the brokers.
import type { PlanStage, PlanStep, UpgradePlan } from '../../../lab/upgrade/plan.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import type { DeployedServer } from '../site/server.ts';
import { namesrvsOfStep } from './step-namesrvs.ts';

export const isAddedNamesrv = ({ role, joins }: DeployedServer): boolean => role === 'namesrv' && joins;

const retiredBy = (stage: PlanStage, step: PlanStep, servers: readonly DeployedServer[]): DeployedServer[] =>
  effectsOf(step.do).retires ? namesrvsOfStep(stage, step, servers) : [];

const listOf = (namesrvs: readonly DeployedServer[]): string => namesrvs.map(({ address }) => address).join(';');

/** The list for commands: the NameServers that know every broker from the first step to the last, or else all. */
export function namesrvAddrOfCommands({ stages }: UpgradePlan, servers: readonly DeployedServer[]): string {
  const retired = stages.flatMap((stage) => stage.steps.flatMap((step) => retiredBy(stage, step, servers)));
  const all = servers.filter(({ role }) => role === 'namesrv');
  const lasting = all.filter((namesrv) => !namesrv.joins && !retired.includes(namesrv));
  return listOf(lasting.length > 0 ? lasting : all);
}

/** Makes `{namesrvs}` in a plan's settings list the added NameServers too, and not those that earlier steps retire. */
export function withChangingNamesrvs(plan: UpgradePlan, servers: readonly DeployedServer[]): UpgradePlan {
  const ofCommands = namesrvAddrOfCommands(plan, servers);
  const listed = new Set(servers.filter(({ role }) => role === 'namesrv'));
  const filled = (stage: PlanStage, step: PlanStep): PlanStep => {
    for (const retired of retiredBy(stage, step, servers)) listed.delete(retired);
    const { setKeys } = effectsOf(step.do);
    const namesrvAddr = listOf([...listed]);
    const isAsGiven = namesrvAddr === ofCommands && !servers.some(isAddedNamesrv);
    if (setKeys?.namesrvAddr !== '{namesrvs}' || isAsGiven) return step;
    return { ...step, do: { verb: 'set', of: { ...setKeys, namesrvAddr } } };
  };
  const withSteps = (stage: PlanStage): PlanStage => ({
    ...stage,
    steps: stage.steps.map((step) => filled(stage, step)),
  });
  return { ...plan, stages: plan.stages.map(withSteps) };
}
