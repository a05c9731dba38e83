// Infers the `start` section of a plan that has none. Such a plan applies to whichever cluster it is given.

import type { PlanStage } from '../plan.ts';
import type { PlanStart } from './plan-header.ts';
import { changedKeys, changesProcess } from '../effects.ts';
import { effectsOf } from '../verbs/verbs.ts';
import type { NameableServer } from './server-names.ts';
import { changedGroupsOf } from './changed-groups.ts';

/** What the user's files say about the cluster. */
export interface UserClusterSummary {
  /** How each running group gets its roles. */
  readonly roles: ReadonlyMap<string, PlanStart['roles']>;
  /** Whether the cluster has controllers. `new` means that the user has named them as servers to add. */
  readonly controllers: 'none' | 'given' | 'new';
  readonly servers: readonly NameableServer[];
}

/**
 * Infers a plan's starting cluster from its steps and the user's cluster, and returns it with the stages adapted to it.
 * @param cluster absent in a scenario, whose cluster is built to suit the steps
 */
export function inferPlanStart(
  stages: readonly PlanStage[],
  cluster?: UserClusterSummary,
): { start: PlanStart; stages: readonly PlanStage[] } {
  const steps = stages.flatMap((stage) =>
    stage.steps.map(({ on, do: action }) => ({ effects: effectsOf(action), on: on === 'it' ? stage.for : on })),
  );
  const changes = (key: string) => steps.some(({ effects }) => changedKeys(effects).includes(key));
  const first = steps.find(({ on, effects }) => on.includes('controller') && changesProcess(effects));
  const startsControllers = first?.effects.process === 'starts';
  const entersMode = changes('enableControllerMode');
  const ownRoles = first === undefined || startsControllers || entersMode ? 'fixed' : 'elected';
  const roles =
    (cluster && rolesOfChangedGroups(stages, cluster)) ?? (changes('enableDLegerCommitLog') ? 'dledger' : ownRoles);
  const joins = roles !== 'elected' && (startsControllers || cluster?.controllers === 'new');
  const run = !joins && (roles === 'elected' || entersMode || first !== undefined || cluster?.controllers === 'given');
  const brokersJoin = steps.some(({ on }) => /joining (broker|group)/.test(on));
  const start: PlanStart = {
    namesrv: 'from',
    controller: joins ? 'joins' : !run ? 'none' : roles === 'elected' ? 'from' : 'to',
    broker: 'from',
    roles,
    controllers: run ? 'anywhere' : 'none',
    groupsJoin: brokersJoin && roles !== 'elected',
    replicasJoin: brokersJoin && roles === 'elected',
    defaultControllerFolder: false,
    controllersJoin: run && steps.some(({ on }) => on.includes('joining controller')),
    controllersMove: steps.some(({ on }) => on.startsWith('its ')),
    namesrvsLeast: 1,
    replicasLeast: 1,
    accounts: false,
  };
  return { start, stages: joins ? stages.map(withJoiningControllers) : stages };
}

/** During a move, the cluster has both modes. The plan is then for the groups that it names, or that have yet to move. */
function rolesOfChangedGroups(stages: readonly PlanStage[], { roles }: UserClusterSummary): PlanStart['roles'] {
  const { named, isComplete } = changedGroupsOf(stages);
  const ofNamed = isComplete ? roles.get(named[0]!) : undefined;
  return ofNamed ?? [...roles.values()].find((mode) => mode !== 'elected') ?? 'elected';
}

/**
 * Makes the stage's controller selectors refer to the joining controllers. In a cluster without controllers,
 * "controllers" can only mean the new ones.
 */
function withJoiningControllers(stage: PlanStage): PlanStage {
  return {
    ...stage,
    for: stage.for.startsWith('each controller') ? 'each joining controller' : stage.for,
    steps: stage.steps.map((step) => (step.on === 'controllers' ? { ...step, on: 'joining controllers' } : step)),
  };
}
