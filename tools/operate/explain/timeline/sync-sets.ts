import type { ClusterLogs, LoggedEvent } from './cluster-logs.ts';
import { findLastDisconnect } from './disconnects.ts';
import type { LogEvent } from '../input/evidence.ts';

/** Maximum time between a lost connection and the resulting shrink of the SyncStateSet. */
const togetherMs = 5000;

interface StoredSet {
  readonly fact: LogEvent;
  /** The ids of the brokers in the SyncStateSet. */
  readonly members: readonly string[];
}

/** Returns a group's SyncStateSets in time order. Those within one second are ordered by line number. */
export function storedSyncStateSets(logs: ClusterLogs, group: string): StoredSet[] {
  return [...logs.of('elected', { group }), ...logs.of('setStored', { group })]
    .sort((a, b) => a.atMs - b.atMs || a.place.line - b.place.line)
    .map((fact) => {
      // An election leaves the new master alone in the set.
      const members = fact.words.members?.split(', ') ?? [fact.words.id!];
      return { fact, members };
    });
}

/** Returns an event for each broker that left or joined a group's SyncStateSet, according to the controller logs. */
export function syncStateSetChanges(logs: ClusterLogs, group: string): LoggedEvent[] {
  const events: LoggedEvent[] = [];
  const formerMembers = new Set<string>();
  let members: readonly string[] | null = null;
  for (const { fact: change, members: now } of storedSyncStateSets(logs, group)) {
    const { atMs, place } = change;
    const left = members?.filter((id) => !now.includes(id)) ?? [];
    const joined = members === null ? [] : now.filter((id) => !members!.includes(id));
    for (const id of left) {
      formerMembers.add(id);
      if (change.what === 'elected') continue;
      const slave = logs.withId(group, id);
      const disconnect = findLastDisconnect(logs, slave, atMs - togetherMs, atMs);
      // The reason to give if the slave did not disconnect. A master removes a slow slave in a separate change, so a
      // change that also adds a replica has a different explanation.
      const otherwise =
        joined.length > 0 ? 'was missing from a change that added another replica' : 'did not keep up with the master';
      const reason = disconnect?.reason ?? otherwise;
      events.push({
        atMs,
        text: `${slave.address} left the SyncStateSet: it ${reason}`,
        places: [...(disconnect?.places ?? []), place],
      });
    }
    for (const id of joined) {
      if (change.what === 'elected') continue;
      const verb = formerMembers.has(id) ? 'is back in' : 'joined';
      events.push({ atMs, text: `${logs.withId(group, id).address} ${verb} the SyncStateSet`, places: [place] });
    }
    members = now;
  }
  return events;
}
