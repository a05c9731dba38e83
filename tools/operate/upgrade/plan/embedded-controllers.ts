// A new controller whose file has enableControllerInNamesrv=true is the wanted state of the NameServer on its host.
import { SetupError } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { PlanStage, PlanStep, UpgradePlan } from '../../../lab/upgrade/plan.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import { parseAddress } from '../../../model/deployment/host.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { hostOf } from '../site/joining.ts';
import { type DeployedServer, settingsOfConfFile } from '../site/server.ts';
import { namesrvsOfStep } from './step-namesrvs.ts';

export const embedsController = (file: ConfFile): boolean =>
  isSettingTrue(settingsOfConfFile(file).enableControllerInNamesrv);

const isToBeEmbedded = ({ role, file }: DeployedServer): boolean => role === 'controller' && embedsController(file);

/** Maps each controller that is to be embedded to its NameServer. Throws `SetupError` if the two files do not match. */
export function namesrvsOfNewControllers(servers: readonly DeployedServer[]): Map<DeployedServer, DeployedServer> {
  const plain = servers.filter(({ role, controllerAddress }) => role === 'namesrv' && controllerAddress === null);
  const namesrvOf = (controller: DeployedServer): DeployedServer => {
    const { path } = controller.file;
    const { listenPort = 9876, kvConfigPath } = settingsOfConfFile(controller.file);
    const port = Number(listenPort);
    const found = plain.find(
      (other) => hostOf(other) === hostOf(controller) && parseAddress(other.address).port === port,
    );
    if (found === undefined)
      throw new SetupError(
        `${path} embeds a controller in a NameServer at ${hostOf(controller)}:${port}, but your cluster has no NameServer without one there. Use the host name of namesrvAddr in controllerDLegerPeers, or remove enableControllerInNamesrv for a standalone controller.`,
      );
    if (kvConfigPath !== undefined && kvConfigPath !== settingsOfConfFile(found.file).kvConfigPath)
      throw new SetupError(`${path} has another kvConfigPath than ${found.file.path}. An upgrade keeps that path.`);
    return found;
  };
  return new Map(servers.filter(isToBeEmbedded).map((controller) => [controller, namesrvOf(controller)]));
}

const namesrvsStartedBy = (stage: PlanStage, step: PlanStep, servers: readonly DeployedServer[]): DeployedServer[] =>
  effectsOf(step.do).process === 'starts' ? namesrvsOfStep(stage, step, servers) : [];

export function whyControllersCannotBeEmbedded(plan: UpgradePlan, servers: readonly DeployedServer[]): string | null {
  const started = plan.stages.flatMap((stage) =>
    stage.steps.flatMap((step) => namesrvsStartedBy(stage, step, servers)),
  );
  const [controller] =
    [...namesrvsOfNewControllers(servers)].find(
      ([, namesrv]) => plan.start.controller !== 'joins' || !started.includes(namesrv),
    ) ?? [];
  return controller === undefined
    ? null
    : `it does not both add controllers and restart the NameServers, but ${controller.file.path} embeds a new controller in one.`;
}

/** Adds the step that gives a NameServer its controller, before it starts. */
export function addEmbeddingStep(plan: UpgradePlan, servers: readonly DeployedServer[]): UpgradePlan {
  if (!servers.some(isToBeEmbedded)) return plan;
  const withStep = (stage: PlanStage, step: PlanStep): PlanStep[] => {
    if (namesrvsStartedBy(stage, step, servers).length === 0) return [step];
    const { on, names, place } = step;
    const embed = { verb: 'set', of: { enableControllerInNamesrv: true } } as const;
    return [{ do: embed, on, names, place, onlyToEmbed: true }, step];
  };
  const stages = plan.stages.map((stage) => ({
    ...stage,
    steps: stage.steps.flatMap((step) => withStep(stage, step)),
  }));
  return { ...plan, stages };
}
