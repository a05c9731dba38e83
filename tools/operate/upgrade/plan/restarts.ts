import type { PlanStep, UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { type StageSelector, type StepSelector, namesSingleReplicas } from '../../../lab/upgrade/format/selectors.ts';
import { instructionTemplateOfStep, effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import type { PlatformContext } from '../platforms/platform.ts';
import type { DeployedServer } from '../site/server.ts';
import { editsFiles } from '../../../lab/upgrade/effects.ts';

type Role = DeployedServer['role'];

/**
 * For each stage selector, the roles whose servers the stage handles one at a time. A NameServer may contain a
 * controller.
 */
const rolesOfStage: Readonly<Record<StageSelector, readonly Role[]>> = {
  once: [],
  'each group': [],
  'each joining group': [],
  'each joining broker': ['broker'],
  'each NameServer': ['namesrv'],
  'each plain NameServer': ['namesrv'],
  'each controller': ['controller', 'namesrv'],
  'each controller, the leader last': ['controller', 'namesrv'],
  'each joining controller': ['controller'],
  'each slave': ['broker'],
  'each master': ['broker'],
};

/** The roles that each step selector covers. Selectors not listed here cover brokers. */
const rolesOfStep: Readonly<Partial<Record<StepSelector, readonly Role[]>>> = {
  everything: ['namesrv', 'controller', 'broker'],
  NameServers: ['namesrv'],
  'joining NameServers': ['namesrv'],
  controllers: ['controller', 'namesrv'],
  'joining controllers': ['controller'],
};

export function restartPatternOf(
  { stages }: UpgradePlan,
  role: Role,
): Pick<PlatformContext, 'isUpgraded' | 'commandValues' | 'isOneByOne' | 'isConfiguredOneByOne' | 'isStoppedTogether'> {
  const unrepeated = stages
    .flatMap((stage) => (rolesOfStage[stage.for].length === 0 ? stage.steps : []))
    .filter(({ on }) => (rolesOfStep[on] ?? ['broker']).includes(role));
  const repeated = stages.flatMap((stage) => (rolesOfStage[stage.for].includes(role) ? stage.steps : []));
  const oneByOne = [...repeated, ...unrepeated.filter(namesSingleReplicas)];
  const together = unrepeated.filter((step) => !namesSingleReplicas(step));
  const upgrades = (step: PlanStep) => effectsOf(step.do).files === 'switches release';
  const configures = (step: PlanStep) => editsFiles(effectsOf(step.do)) && !upgrades(step);
  const stops = (step: PlanStep) => effectsOf(step.do).process === 'stops';
  const steps = [...oneByOne, ...together];
  const commands = steps
    .flatMap((step) => [instructionTemplateOfStep(step, role), step.rollback?.hand ?? []].flat())
    .flatMap((part) =>
      typeof part === 'string' || 'use' in part || 'shell' in part ? [] : 'run' in part ? part.run : part.read,
    );
  return {
    isUpgraded: steps.some(upgrades),
    commandValues: new Set(commands.join(' ').match(/(?<=\{(?:master\.)?)\w+(?=\})/g)),
    isOneByOne: oneByOne.some(upgrades),
    isConfiguredOneByOne: steps.some(configures) && oneByOne.some(stops),
    isStoppedTogether: together.some(stops),
  };
}
