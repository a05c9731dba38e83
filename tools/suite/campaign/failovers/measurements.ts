// Derives what each event did from the result and the timeline of its cluster.
import { lostTopicsNote } from '../../../lab/actions/faults/failover-check.ts';
import { outageNote } from '../../../lab/assertions/messages/outage-meter.ts';
import { spoiledMeasurement } from '../../../lab/run/outage.ts';
import type { Failover } from '../../../model/known-issues/failovers.ts';
import { failedChecksOf, hasUnexplainedMissing, haveReplicasDiverged } from '../../published/failed-checks.ts';
import { lossOf } from '../../report/loss.ts';
import type { Observation, ScenarioResult } from '../../report/types.ts';
import type { PlannedEvent, TableLine } from './plan.ts';
import type { Timed } from '../../../lab/judge/history/events.ts';

export type Measurement = Pick<
  Failover,
  'layout' | 'failure' | 'lost' | 'missing' | 'allowed' | 'failed' | 'stopped' | 'longLived' | 'issues' | 'unexplained'
>;

interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

/**
 * One measurement for each event that injected a fault. A cluster ends at its first failed check, so the result of its
 * scenario is that of its last event.
 */
export function measurementsOf(
  { layout, hasTypedTopics }: TableLine,
  events: readonly PlannedEvent[],
  scenario: ScenarioResult,
  timeline: readonly Timed[],
): Measurement[] {
  const happened = periodsOf(events, scenario).filter((period) => within(period, timeline).some(isFault));
  const failed = failedChecksOf(scenario);
  const { allowed = 'unknown' as const } = scenario.messages ?? {};
  const isMissing = lossOf(scenario).answer !== 'yes' && hasUnexplainedMissing(scenario);
  return happened.map((period, i) => {
    const isLast = i === happened.length - 1;
    const notes = within(period, scenario.observations);
    const topics = notes.find(({ what }) => what === lostTopicsNote)?.value;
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
        oneCopy: oneCopyIn(period, timeline, scenario),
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

const isFault = ({ kind }: Timed) => kind === 'fault' || kind === 'request' || kind === 'link';

function lostIn(scenario: ScenarioResult): Measurement['lost'] {
  return { no: 0, yes: scenario.messages?.lost || ('some' as const), unknown: 'unknown' as const }[
    lossOf(scenario).answer
  ];
}

/** The longest stop among the sites whose clients could write again. */
function stoppedIn(notes: readonly Observation[]): Measurement['stopped'] {
  const bySite = notes.filter(({ what }) => what === outageNote).map(({ value }) => value);
  if (bySite.length === 0 || notes.some(({ what }) => what === spoiledMeasurement)) return 'unknown';
  const stops = bySite.filter((value) => typeof value === 'number');
  return stops.length === 0 ? 'unending' : Math.max(...stops);
}

function oneCopyIn({ fromMs, untilMs }: Period, timeline: readonly Timed[], { verdict }: ScenarioResult) {
  const records = timeline.filter((event) => event.kind === 'record').filter(({ atMs }) => atMs <= untilMs);
  if (records.length === 0) return 'unknown';
  const spans = records.map(({ atMs, inSync }, i) =>
    inSync.length < 2 ? Math.max(0, (records[i + 1]?.atMs ?? untilMs) - Math.max(atMs, fromMs)) : 0,
  );
  if (records.at(-1)!.inSync.length < 2) return verdict === 'inconclusive' ? 'unknown' : 'unending';
  return Math.round(spans.reduce((sum, ms) => sum + ms, 0));
}
