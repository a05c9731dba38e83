// Judges a group's elections, epochs, consumer offsets and progress by the timeline of its cluster.
import { occurrencesOf } from './history/ledger.ts';
import { type Handover, requiredOffsets, rewoundOffsets } from './invariants/consumer-offsets.ts';
import type { Judgement } from './account.ts';
import { missedObligations, obligationsOf } from './progress.ts';
import { checksIf } from './checks.ts';
import {
  deadBrokersInSyncStateSet,
  flappingMaster,
  flappingSyncStateSet,
  uncleanElections,
} from './invariants/elections.ts';
import { masterEpochMonotone, oneMasterPerEpoch } from './invariants/replicas.ts';
import { masterObservations, recordsOf } from './history/master-terms.ts';
import { reusedBrokerIds } from './invariants/broker-ids.ts';
import { startedBetween } from './dropped-copies.ts';
import type { TimelineReading } from './history/timeline-reading.ts';
import { steadyPeriods } from './history/steady-periods.ts';

export function judgeTimeline(reading: TimelineReading): Judgement {
  const { group, events, servers, epochsSinceMs, allowsUnclean, progress } = reading;
  const replicas = servers.filter(({ role }) => role === 'broker').map(({ name }) => name);
  const recent = events.filter(({ atMs }) => atMs >= epochsSinceMs);
  const masters = masterObservations(recent, group);
  const records = recordsOf(recent, group);
  const earlier = masterObservations(
    events.filter(({ atMs }) => atMs < epochsSinceMs),
    group,
  );
  const obligations = obligationsOf(reading);
  const handovers = handoversIn(reading, replicas);
  const hasElection = new Set(records.flatMap(({ master }) => master ?? [])).size > 1;
  return {
    fates: new Map(),
    violations: [
      ...[earlier, masters].flatMap(oneMasterPerEpoch),
      ...masterEpochMonotone(masters),
      ...occurrencesOf(
        'clean-election',
        allowsUnclean ? [] : uncleanElections(records, replicas),
        'a replica outside the SyncStateSet was elected',
      ),
      ...deadBrokersInSyncStateSet(events, group),
      ...flappingSyncStateSet(events, group),
      ...flappingMaster(events, group),
      ...reusedBrokerIds(events, replicas, group, epochsSinceMs),
      ...rewoundOffsets(handovers),
      ...(progress === undefined ? [] : missedObligations(obligations, progress)),
    ],
    checked: [
      ...checksIf(masters.length + earlier.length > 0, 'one-master-per-epoch', 'master-epoch-monotone'),
      ...checksIf(records.length > 0, 'broker-ids', 'sync-state-set', 'election'),
      ...checksIf(hasElection && !allowsUnclean, 'clean-election'),
      ...checksIf(handovers.length > 0, 'group-progress'),
      ...obligations.filter(({ state }) => state !== 'open').map(({ check }) => check),
    ],
    awaited: obligations
      .filter(({ state, period }) => state === 'open' && period.untilMs === reading.atMs)
      .map(({ subject }) => subject),
  };
}

/**
 * A broker that has restarted since it copied an offset may have lost it, and so may one that copied from a restarted
 * master.
 */
function handoversIn(
  { group, events, servers, atMs, offsets, progress }: TimelineReading,
  replicas: readonly string[],
): Handover[] {
  if (offsets === undefined) return [];
  const calm = steadyPeriods(events, servers, atMs)
    .filter(({ healthy }) => healthy.length === servers.length)
    .map(({ fromMs, untilMs }) => {
      // A slave copies only from a master that it follows.
      const last = recordsOf(events, group).findLast((record) => record.atMs < untilMs);
      const isInSync = servers.every(
        ({ name, role, isUnreliable }) => role !== 'broker' || isUnreliable || last?.inSync.includes(name),
      );
      return { fromMs: isInSync ? Math.max(fromMs, last?.atMs ?? 0) : untilMs, untilMs, stretch: progress?.stretch };
    });
  return requiredOffsets(offsets, calm).filter(({ found, copiedMs }) =>
    replicas.every((name) => !startedBetween(events, name, copiedMs, found.atMs)),
  );
}
