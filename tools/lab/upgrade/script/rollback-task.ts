import { groupOf } from '../../../model/cluster/groups.ts';
import type { Snapshot } from '../../../model/cluster/snapshot.ts';
import type { PlanAction } from '../action.ts';
import type { Condition } from '../conditions/condition.ts';
import type { Instruction } from '../instructions/instruction.ts';
import type { SiteMember } from '../site.ts';

/** The id of the first broker that registers a group with the controllers. Plans start the old master first. */
export const firstBrokerId = 1;

export const rollbackTaskTriggers = ['failed over', 'another is master', 'group recorded'] as const;
export type RollbackTaskTrigger = (typeof rollbackTaskTriggers)[number];

export interface ScriptRollback {
  readonly action: PlanAction;
  /** The preconditions of the rollback. They are skipped if the step itself has failed. */
  readonly before: readonly Condition[];
  readonly after: readonly Condition[];
  readonly hand: readonly Instruction[];
  readonly tasks: readonly RollbackTask[];
}

/**
 * An extra task in a rollback, which does not undo any step. It is attached to a step, and runs before or after that
 * step's own rollback.
 */
export interface RollbackTask extends Omit<ScriptRollback, 'tasks'> {
  readonly title: string;
  readonly place: 'before' | 'after';
  /** The condition under which the task is needed. Null if it is always needed. */
  readonly onlyIf: RollbackTaskTrigger | null;
  /** The master of the task's group before the upgrade. */
  readonly master: SiteMember;
  readonly members: readonly SiteMember[];
}

/**
 * Returns the entries of a step's rollback in execution order: the `before` tasks, the rollback itself, and the `after`
 * tasks.
 */
export function inTaskOrder<T extends Pick<RollbackTask, 'place'>, R>(tasks: readonly T[], rollback: R): (T | R)[] {
  const at = (wanted: RollbackTask['place']) => tasks.filter(({ place }) => place === wanted);
  return [...at('before'), rollback, ...at('after')];
}

/**
 * Returns whether a rollback task with this trigger is needed, or null if no controller leader has answered.
 * @param master the name of the group's master before the upgrade
 */
export function isTriggered(
  trigger: RollbackTaskTrigger | null,
  now: Snapshot,
  group: string,
  master: string,
): boolean | null {
  if (trigger === null) return true;
  if (now.records === null) return null;
  const { record, replicas } = groupOf(now, group);
  if (record === undefined || trigger === 'group recorded') return record !== undefined;
  const masterAddress = replicas.find(({ name }) => name === master)?.address;
  // Without a master, any member of the SyncStateSet may have been the last one.
  const last = record.masterAddress
    ? [record.masterAddress]
    : record.inSyncReplicas.map((inSyncReplica) => inSyncReplica.brokerAddress);
  const isAnother = last.some((address) => address !== masterAddress);
  return isAnother || (trigger === 'failed over' && record.masterEpoch > 1);
}
