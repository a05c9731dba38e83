// A plan that adds or retires NameServers has two lists of them: the one for its commands, and the one for the brokers.
import type { PlanStage, PlanStep, UpgradePlan } from '../../../lab/upgrade/plan.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import type { DeployedServer } from '../site/server.ts';
import { namesrvsOfStep } from './step-namesrvs.ts';

export const isAddedNamesrv = ({ role, joins }: DeployedServer): boolean => role === 'namesrv' && joins;

/** The NameServers that no step retires, including the added ones. */
function finalNamesrvs({ stages }: UpgradePlan, servers: readonly DeployedServer[]): DeployedServer[] {
  const retired = stages.flatMap((stage) =>
    stage.steps.flatMap((step) => (effectsOf(step.do).retires ? namesrvsOfStep(stage, step, servers) : [])),
  );
  return servers.filter((server) => server.role === 'namesrv' && !retired.includes(server));
}

const listOf = (namesrvs: readonly DeployedServer[]): string => namesrvs.map(({ address }) => address).join(';');

/** The list for commands: the NameServers that know every broker from the first step to the last, or else all. */
export function namesrvAddrOfCommands(plan: UpgradePlan, servers: readonly DeployedServer[]): string {
  const lasting = finalNamesrvs(plan, servers).filter(({ joins }) => !joins);
  return listOf(lasting.length > 0 ? lasting : servers.filter(({ role }) => role === 'namesrv'));
}

/** Makes `{namesrvs}` in a plan's settings list the NameServers that run after its last step. */
export function withFinalNamesrvs(plan: UpgradePlan, servers: readonly DeployedServer[]): UpgradePlan {
  const namesrvAddr = listOf(finalNamesrvs(plan, servers));
  if (namesrvAddr === namesrvAddrOfCommands(plan, servers)) return plan;
  const filled = (step: PlanStep): PlanStep => {
    const { setKeys } = effectsOf(step.do);
    return setKeys?.namesrvAddr === '{namesrvs}'
      ? { ...step, do: { verb: 'set', of: { ...setKeys, namesrvAddr } } }
      : step;
  };
  const withSteps = (stage: PlanStage): PlanStage => ({ ...stage, steps: stage.steps.map(filled) });
  return { ...plan, stages: plan.stages.map(withSteps) };
}
