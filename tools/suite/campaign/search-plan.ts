// Chooses the cluster and the enumerated cases of the next schedule.
import type { Random } from '../../../reference-impl/base/random.ts';
import { deleteWhenEveryHour } from '../../lab/assertions/replication/log-expiry.ts';
import type { WorkloadPart } from '../../lab/traffic/workload/kinds.ts';
import { knownIssues, workaroundScenarioOf } from '../../model/known-issues/known-issue.ts';
import type { FaultCase } from './enumerations.ts';
import type { JournalEntry } from './journal.ts';
import type { Schedule } from './schedule.ts';
import { unbatchedTransactionSettings } from '../../lab/traffic/workload/kinds.ts';

type History = readonly Pick<JournalEntry, 'cases' | 'knownIssues'>[];

/** A trigger that has caused a failure is tried this many times less often. */
const avoidance = 8;

/**
 * Broker settings that make files roll over and expire within the life of a cluster. The frequent cleanup is also when
 * brokers notice a full disk.
 */
const smallFiles = {
  mappedFileSizeCommitLog: '131072',
  mappedFileSizeConsumeQueue: '6000',
  deleteWhen: deleteWhenEveryHour,
  cleanResourceInterval: '1000',
};

/**
 * RocketMQ's default limits for a lagging slave. Some races need these defaults, because profiles shorten the limits
 * but not the intervals at which slaves copy metadata.
 */
const defaultLagLimits = { haMaxTimeSlaveNotCatchup: '15000', haHousekeepingInterval: '20000' };

/**
 * Returns a schedule of up to `count` cases. It prefers the cases that have run least often, and postpones cases that
 * have the triggers of a failed case.
 * @param cases must not be empty
 */
export function planSchedule(random: Random, cases: readonly FaultCase[], history: History, count: number): Schedule {
  const results = Map.groupBy(
    history.flatMap((entry) => entry.cases ?? []),
    ({ id }) => id,
  );
  const failed = cases.filter(({ id }) => results.get(id)?.some(({ result }) => result === 'failed'));
  // The enumerations get equal turns, so that a short search finishes the small ones.
  const sizes = Map.groupBy(
    cases.filter(({ isPair, isArtificial }) => !isPair && !isArtificial),
    ({ enumeration }) => enumeration,
  );
  const rankOf = ({ id, enumeration, triggers, isPair, isArtificial }: FaultCase) => {
    const turn =
      isPair || isArtificial ? 1 + random.next() : (random.next() * sizes.get(enumeration)!.length) / cases.length;
    const isAvoided = failed.some((other) => other.triggers.every((trigger) => triggers.includes(trigger)));
    const runs = results.get(id)?.length ?? 0;
    return (isAvoided ? 1 + avoidance * runs : runs) + turn / 2;
  };
  const ranked = cases
    .map((faultCase) => ({ faultCase, rank: rankOf(faultCase) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ faultCase }) => faultCase);
  const chosen = ranked
    .filter(({ isArtificial = false }) => isArtificial === (ranked[0]!.isArtificial ?? false))
    .slice(0, count);
  const oneIn = (n: number) => random.int(n) === 0;
  return {
    group: `${oneIn(6) ? 3 : 2} replicas under an embedded controller`,
    settings: {
      // Mostly `true`, because with `false` many losses are allowed.
      allAckInSyncStateSet: String(!oneIn(4)),
      ...(oneIn(4) && { flushDiskType: 'SYNC_FLUSH' }),
      ...(!oneIn(4) && defaultLagLimits),
      ...smallFiles,
      ...unbatchedTransactionSettings,
      // Use one POP revive thread, because each such thread delays a clean stop by up to 4 s.
      reviveQueueNum: '1',
    },
    workload: { without: workloadPartsToAvoid(random, history), isAlone: true },
    ...(oneIn(5) && { hasOldStores: true }),
    actions: chosen.flatMap(({ actions }) => actions),
  };
}

/**
 * Returns the workload parts to leave out because they trigger a known issue that the campaign has already seen. Such
 * an issue would end most schedules early.
 */
export function workloadPartsToAvoid(random: Random, history: History): WorkloadPart[] {
  const seen = new Set(history.flatMap((entry) => entry.knownIssues ?? []));
  if (seen.size === 0 || random.int(avoidance) === 0) return [];
  return [...new Set(knownIssues().flatMap(({ id, usage }) => (seen.has(id) ? (usage?.id ?? []) : [])))];
}

/**
 * Returns the broker settings that prevent the known issues which the campaign has seen. A patched build gets all such
 * settings from the start, because issues that a setting prevents were left unpatched. It also gets
 * `allAckInSyncStateSet`, which several of its patches need.
 */
export function workaroundSettings(history: History, isPatched: boolean): Schedule['settings'] {
  const seen = new Set(history.flatMap((entry) => entry.knownIssues ?? []));
  const prevented = knownIssues().filter(
    (issue) =>
      issue.role === 'broker' && workaroundScenarioOf(issue) !== undefined && (isPatched || seen.has(issue.id)),
  );
  const settings = prevented.flatMap(({ avoid }) => Object.entries(avoid?.settings ?? {}));
  return {
    ...Object.fromEntries(settings.map(([key, value]) => [key, String(value)])),
    ...(isPatched && { allAckInSyncStateSet: 'true' }),
  };
}
