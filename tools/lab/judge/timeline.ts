// Judges a group's elections, epochs, consumer offsets and progress by the timeline of its cluster.
import { occurrenceViolations } from './history/ledger.ts';
import { type OffsetHandover, requiredOffsets, rewoundOffsetViolations } from './invariants/consumer-offsets.ts';
import type { Judgement } from './account.ts';
import { missedObligationViolations, progressObligations } from './progress.ts';
import { checksIfEvidence } from './checks.ts';
import {
  deadBrokersInSyncStateSet,
  checkMasterFlapping,
  checkSyncStateSetFlapping,
  uncleanElections,
} from './invariants/elections.ts';
import { checkMasterEpochMonotone, checkOneMasterPerEpoch } from './invariants/replicas.ts';
import { masterObservations, controllerRecordsOfGroup } from './history/master-terms.ts';
import { reusedBrokerIds } from './invariants/broker-ids.ts';
import { wasStartedBetween } from './dropped-copies.ts';
import type { TimelineReading } from './history/timeline-reading.ts';
import { unexplainedRefusals } from './unexplained-refusals.ts';
import { steadyPeriods } from './history/steady-periods.ts';

export function judgeTimeline(reading: TimelineReading): Judgement {
  const { group, events, servers, epochsSinceMs, allowsUnclean, progress } = reading;
  const replicas = servers.filter(({ role }) => role === 'broker').map(({ name }) => name);
  const recent = events.filter(({ atMs }) => atMs >= epochsSinceMs);
  const masters = masterObservations(recent, group);
  const records = controllerRecordsOfGroup(recent, group);
  const earlier = masterObservations(
    events.filter(({ atMs }) => atMs < epochsSinceMs),
    group,
  );
  const obligations = progressObligations(reading);
  const handovers = handoversIn(reading, replicas);
  const hasElection = new Set(records.flatMap(({ master }) => master ?? [])).size > 1;
  return {
    fates: new Map(),
    violations: [
      ...[earlier, masters].flatMap(checkOneMasterPerEpoch),
      ...checkMasterEpochMonotone(masters),
      ...occurrenceViolations(
        'clean-election',
        allowsUnclean ? [] : uncleanElections(records, replicas),
        'a replica outside the SyncStateSet was elected',
      ),
      ...deadBrokersInSyncStateSet(events, group),
      ...checkSyncStateSetFlapping(events, group),
      ...checkMasterFlapping(events, group),
      ...reusedBrokerIds(events, replicas, group, epochsSinceMs),
      ...rewoundOffsetViolations(handovers),
      ...(progress === undefined ? [] : missedObligationViolations(obligations, progress)),
      ...unexplainedRefusals(reading),
    ],
    checked: [
      ...checksIfEvidence(masters.length + earlier.length > 0, 'one-master-per-epoch', 'master-epoch-monotone'),
      ...checksIfEvidence(records.length > 0, 'broker-ids', 'sync-state-set', 'election'),
      ...checksIfEvidence(hasElection && !allowsUnclean, 'clean-election'),
      ...checksIfEvidence(handovers.length > 0, 'group-progress'),
      ...obligations.filter(({ state }) => state !== 'open').map(({ check }) => check),
    ],
    awaited: obligations
      .filter(({ state, period }) => state === 'open' && period.untilMs === reading.atMs)
      .map(({ subject }) => subject),
  };
}

/**
 * Returns the consumer offsets that each new master was required to have. An offset is not required if any replica has
 * restarted since it was copied: that replica may have lost the offset, and so may a slave that copied from a restarted
 * master.
 */
function handoversIn(
  { group, events, servers, atMs, offsets, progress }: TimelineReading,
  replicas: readonly string[],
): OffsetHandover[] {
  if (offsets === undefined) return [];
  const calm = steadyPeriods(events, servers, atMs)
    .filter(({ healthy }) => healthy.length === servers.length)
    .map(({ fromMs, untilMs }) => {
      // Count a period only while all slaves are in the SyncStateSet, because a slave copies offsets only from a master
      // that it follows.
      const last = controllerRecordsOfGroup(events, group).findLast((record) => record.atMs < untilMs);
      const isInSync = servers.every(
        ({ name, role, isUnreliable }) => role !== 'broker' || isUnreliable || last?.inSync.includes(name),
      );
      return { fromMs: isInSync ? Math.max(fromMs, last?.atMs ?? 0) : untilMs, untilMs, stretch: progress?.stretch };
    });
  return requiredOffsets(offsets, calm).filter(({ found, copiedMs }) =>
    replicas.every((name) => !wasStartedBetween(events, name, copiedMs, found.atMs)),
  );
}
