import type { PlanStage } from '../plan.ts';
import { effectsOf } from '../verbs/verbs.ts';
import { rolesOfSelector } from './selectors.ts';

export interface ChangedGroups {
  readonly changesAny: boolean;
  /** The groups that a plan names in steps that change brokers. */
  readonly named: readonly string[];
  /** True if there are such steps, and all of them name their groups. */
  readonly isComplete: boolean;
}

export function changedGroupsOf(stages: readonly PlanStage[]): ChangedGroups {
  const lists = stages.flatMap((stage) =>
    stage.steps
      .filter(({ on }) => rolesOfSelector(on === 'it' ? stage.for : on).includes('broker'))
      .filter((step) => effectsOf(step.do).waits === undefined)
      .map((step) => step.groups ?? stage.groups),
  );
  return {
    changesAny: lists.length > 0,
    named: [...new Set(lists.flatMap((groups) => groups ?? []))],
    isComplete: lists.length > 0 && !lists.includes(undefined),
  };
}
