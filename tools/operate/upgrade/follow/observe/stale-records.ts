import { groupOf } from '../../../../model/cluster/groups.ts';
import {
  type BrokerSnapshot,
  responds,
  runsInControllerMode,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../../model/cluster/unreachable.ts';
import { t } from '../../../../base/text/language.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { starts, type StoredStep } from './expected-state.ts';
import { deviationMessage, type OperatorMessage } from '../text/operator-message.ts';

/**
 * Removes the controllers' records of groups that run outside controller mode. The controllers keep a record after a
 * rollback, and it can name as master a broker that is now a slave.
 */
export function withoutStaleRecords(now: Snapshot): Snapshot {
  const isStale = (group: string) => {
    const replicas = groupOf(now, group).replicas.filter((replica) => !isStopped(replica));
    return replicas.some(responds) && replicas.every(takesNoRole);
  };
  return { ...now, records: now.records && new Map([...now.records].filter(([group]) => !isStale(group))) };
}

/** Older runbooks neither check for the leftovers of an earlier attempt nor remove them. A stale record betrays one. */
export function leftoverWarnings({ steps }: StepsFile, polled: Snapshot): OperatorMessage[] {
  const groups = new Set(steps.filter(lacksRollbackTasks).flatMap((step) => step.groups));
  return [...groups]
    .filter((group) => polled.records?.has(group) && !withoutStaleRecords(polled).records!.has(group))
    .map((group) =>
      deviationMessage(
        t`Do not continue: ${group} has been in controller mode before, so this upgrade can erase the commit log of a slave. Rehearse again: the new runbook checks for that, and has the remedy.`,
      ),
    );
}

/** Whether a step of an older runbook starts a group in controller mode. */
export const lacksRollbackTasks = (step: StoredStep): boolean =>
  starts(step) && step.after.includes('elected') && step.back !== null && step.back.tasks === undefined;

/** A 4.x broker reports `enableControllerMode` if its file has the key, but ignores it. */
export const takesNoRole = (broker: BrokerSnapshot) =>
  broker.release?.startsWith('4.') === true || (broker.settings !== null && !runsInControllerMode(broker));
