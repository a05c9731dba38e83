import { groupOf } from '../../../../model/cluster/groups.ts';
import {
  type BrokerSnapshot,
  isResponding,
  runsInControllerMode,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../../model/cluster/unreachable.ts';
import { t } from '../../../../base/text/language.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { deviationMessage, type OperatorMessage } from '../text/operator-message.ts';

/**
 * Removes the controllers' records of groups that run outside controller mode. The controllers keep a record after a
 * rollback, and it can name as master a broker that is now a slave.
 */
export function withoutStaleRecords(now: Snapshot): Snapshot {
  const isStale = (group: string) => {
    const replicas = groupOf(now, group).replicas.filter((replica) => !isStopped(replica));
    return replicas.some(isResponding) && replicas.every(isOutsideControllerMode);
  };
  return { ...now, records: now.records && new Map([...now.records].filter(([group]) => !isStale(group))) };
}

/**
 * Warns about groups that were in controller mode in an earlier upgrade attempt, which a stale record in the
 * controllers reveals.
 */
export function leftoverWarnings({ uncheckedGroups = [] }: StepsFile, polled: Snapshot): OperatorMessage[] {
  return uncheckedGroups
    .filter((group) => polled.records?.has(group) && !withoutStaleRecords(polled).records!.has(group))
    .map((group) =>
      deviationMessage(
        t`Do not continue: ${group} has been in controller mode before, so this upgrade can erase the commit log of a slave. Rehearse again: the new runbook checks for that, and has the remedy.`,
      ),
    );
}

/**
 * Whether a broker is known to run outside controller mode. A 4.x broker always does: it reports `enableControllerMode`
 * if its file has the key, but ignores it.
 */
export const isOutsideControllerMode = (broker: BrokerSnapshot) =>
  broker.release?.startsWith('4.') === true || (broker.settings !== null && !runsInControllerMode(broker));
