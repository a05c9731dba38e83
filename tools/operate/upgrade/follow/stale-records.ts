import { groupOf } from '../../../model/cluster/groups.ts';
import { type BrokerSnapshot, responds, runsInControllerMode, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../model/cluster/unreachable.ts';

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

/** A 4.x broker reports `enableControllerMode` if its file has the key, but ignores it. */
const takesNoRole = (broker: BrokerSnapshot) =>
  broker.release?.startsWith('4.') === true || (broker.settings !== null && !runsInControllerMode(broker));
