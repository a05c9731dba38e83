import type { LogEvent } from '../input/evidence.ts';
import type { ClusterLogs, LoggedEvent } from './cluster-logs.ts';
import { isLoggedBefore, relatedEventsMs } from './disconnects.ts';
import type { LoggedBroker } from './servers.ts';
import { storedSyncStateSets } from './sync-sets.ts';
import { findLastUpTo } from './time-search.ts';

/**
 * Returns a group's possible data losses: log truncations by replicas that joined a new master, and unclean elections.
 */
export function findPossibleDataLosses(logs: ClusterLogs, group: string): LoggedEvent[] {
  const brokers = logs
    .membersOf(group)
    .filter((broker) => broker.id === null || logs.byId(group, broker.id) === broker);
  return [...brokers.flatMap((broker) => cutsOf(logs, broker)), ...uncleanElections(logs, group)].sort(
    (a, b) => a.atMs - b.atMs,
  );
}

/** Returns the truncations in logs that belong to no known broker, such as a `store.log` given without other logs. */
export function unattributedLosses(logs: ClusterLogs, brokers: readonly LoggedBroker[]): LoggedEvent[] {
  const attributed = new Set(brokers.flatMap((broker) => logs.ownOf('cutAt', broker)));
  const cuts = logs.of('cutAt').filter((cut) => !attributed.has(cut));
  return cuts.flatMap((cut) => truncation(`the broker that wrote ${cut.place.file}`, cut, logs));
}

function cutsOf(logs: ClusterLogs, broker: LoggedBroker): LoggedEvent[] {
  const cuts = logs.ownOf('cutAt', broker).flatMap((cut) => truncation(broker.address, cut, logs));
  // Remove duplicates, which occur when the input has both a log and its compressed copy.
  return cuts.filter(({ atMs, text }, i) => atMs !== cuts[i - 1]?.atMs || text !== cuts[i - 1]!.text);
}

function truncation(broker: string, cut: LogEvent, logs: ClusterLogs): LoggedEvent[] {
  const end = findLastUpTo(logs.of('logEnds', {}, cut.source), cut.atMs + relatedEventsMs, (fact) =>
    isLoggedBefore(fact, cut),
  );
  const bytes = end === undefined ? 0 : Number(end.words.end) - Number(cut.words.offset);
  if (bytes <= 0) return [];
  const text = `${broker} truncated ${bytes} bytes of its log, which the new master did not have: they may include acknowledged messages, which allAckInSyncStateSet = true should prevent, but does not always`;
  return [{ atMs: cut.atMs, text, places: [end!.place, cut.place] }];
}

/**
 * Finds elections of a broker outside the SyncStateSet, which may lack messages. `enableElectUncleanMaster` allows
 * them.
 */
function uncleanElections(logs: ClusterLogs, group: string): LoggedEvent[] {
  return storedSyncStateSets(logs, group).flatMap(({ fact: { what, words, atMs, place } }, i, sets) => {
    const before = sets[i - 1];
    // Judge an election only if the logs have the SyncStateSet that directly preceded it, as the set's epoch shows.
    const isNext = Number(words.setEpoch) === Number(before?.fact.words.setEpoch) + 1;
    const isUnclean = what === 'elected' && isNext && !before!.members.includes(words.id!);
    const text = `${words.address} became master without being in the SyncStateSet: acknowledged messages that it lacked are lost`;
    return isUnclean ? [{ atMs, text, places: [place] }] : [];
  });
}
