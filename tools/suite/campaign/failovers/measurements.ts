// Derives the effects of each failure event from the scenario result and the timeline of the cluster on which it ran.
import { lostTopicsObservationName } from '../../../lab/actions/faults/failover-check.ts';
import { outageObservationName } from '../../../lab/assertions/messages/outage-meter.ts';
import { overloadedMeasurementNote } from '../../../lab/run/outage.ts';
import type { FailoverRecord } from '../../../model/known-issues/failovers.ts';
import { failedChecksOf, hasUnexplainedMissing, haveReplicasDiverged } from '../../published/failed-checks.ts';
import { lossOf } from '../../report/loss.ts';
import type { Observation, ScenarioResult } from '../../report/types.ts';
import type { PlannedEvent, FailoverTableLine } from './plan.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';

export type FailoverMeasurement = Pick<
  FailoverRecord,
  'layout' | 'failure' | 'lost' | 'missing' | 'allowed' | 'failed' | 'stopped' | 'longLived' | 'issues' | 'unexplained'
>;

interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

/**
 * Returns one measurement for each event that injected a fault. A cluster stops at its first failed check, so the
 * scenario's result is attributed to the last event.
 */
export function deriveFailoverMeasurements(
  { layout, hasTypedTopics }: FailoverTableLine,
  events: readonly PlannedEvent[],
  scenario: ScenarioResult,
  timeline: readonly TimedEvent[],
): FailoverMeasurement[] {
  const happened = periodsOf(events, scenario).filter((period) => within(period, timeline).some(isFault));
  const failed = failedChecksOf(scenario);
  const { allowed = 'unknown' as const } = scenario.messages ?? {};
  const isMissing = lossOf(scenario).answer !== 'yes' && hasUnexplainedMissing(scenario);
  return happened.map((period, i) => {
    const isLast = i === happened.length - 1;
    const notes = within(period, scenario.observations);
    const topics = notes.find(({ what }) => what === lostTopicsObservationName)?.value;
    return {
      layout,
      failure: period.name,
      lost: isLast ? lostIn(scenario) : 0,
      missing: isLast && isMissing ? true : undefined,
      allowed: isLast || allowed === 0 ? allowed : 'unknown',
      failed: isLast && failed.length > 0 ? failed : undefined,
      stopped: stoppedIn(notes),
      longLived: {
        ordinal: i + 1,
        hasTypedTopics,
        lostTopics: topics === undefined ? 'unknown' : Number(topics),
        oneCopy: timeWithOneCopy(period, timeline, scenario),
        ...(isLast && haveReplicasDiverged(scenario) ? { diverged: true } : {}),
      },
      issues: isLast && scenario.knownIssues?.length ? [...scenario.knownIssues] : undefined,
      unexplained: isLast && scenario.verdict === 'fail' ? true : undefined,
    };
  });
}

function periodsOf(events: readonly PlannedEvent[], { steps }: ScenarioResult) {
  const left = steps.filter(({ kind }) => kind !== 'Hook').slice(-events.flatMap((event) => event.steps).length - 1);
  return events.flatMap(({ name, steps: { length } }) => {
    const run = left.splice(0, length).filter(({ status }) => status !== 'SKIPPED');
    if (run.length === 0) return [];
    return { name, fromMs: Math.floor(run[0]!.endedMs - run[0]!.durationMs), untilMs: run.at(-1)!.endedMs };
  });
}

const within = <T extends { readonly atMs: number }>({ fromMs, untilMs }: Period, all: readonly T[]) =>
  all.filter(({ atMs }) => atMs >= fromMs && atMs <= untilMs);

const isFault = ({ kind }: TimedEvent) => kind === 'fault' || kind === 'request' || kind === 'link';

function lostIn(scenario: ScenarioResult): FailoverMeasurement['lost'] {
  return { no: 0, yes: scenario.messages?.lost || ('some' as const), unknown: 'unknown' as const }[
    lossOf(scenario).answer
  ];
}

/** Returns the longest write outage among the sites whose clients could eventually write again. */
function stoppedIn(notes: readonly Observation[]): FailoverMeasurement['stopped'] {
  const bySite = notes.filter(({ what }) => what === outageObservationName).map(({ value }) => value);
  if (bySite.length === 0 || notes.some(({ what }) => what === overloadedMeasurementNote)) return 'unknown';
  const stops = bySite.filter((value) => typeof value === 'number');
  return stops.length === 0 ? 'unending' : Math.max(...stops);
}

function timeWithOneCopy({ fromMs, untilMs }: Period, timeline: readonly TimedEvent[], { verdict }: ScenarioResult) {
  const records = timeline.filter((event) => event.kind === 'record').filter(({ atMs }) => atMs <= untilMs);
  if (records.length === 0) return 'unknown';
  const spans = records.map(({ atMs, inSync }, i) =>
    inSync.length < 2 ? Math.max(0, (records[i + 1]?.atMs ?? untilMs) - Math.max(atMs, fromMs)) : 0,
  );
  if (records.at(-1)!.inSync.length < 2) return verdict === 'inconclusive' ? 'unknown' : 'unending';
  return Math.round(spans.reduce((sum, ms) => sum + ms, 0));
}
