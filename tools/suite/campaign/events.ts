import { parseFaultName, faults } from '../../lab/faults/faults.ts';
import type { FailurePoint } from '../report/failure.ts';
import { buildTimelineLanes, scenarioTimeSpan } from '../report/lanes.ts';
import type { ScenarioResult } from '../report/types.ts';
import type { TimedEvent } from '../../lab/judge/history/events.ts';

export interface RunEvent {
  readonly atMs: number;
  readonly text: string;
}

/**
 * Kinds of server state that are too common to be informative. They are omitted if they began before the first action.
 */
const routineKinds = ['starts', 'runs'];

/**
 * Returns the actions on a cluster and their effects, in time order. The list starts at the first action, with the
 * cluster's state at that time.
 */
export function listRunEvents(
  scenario: ScenarioResult,
  timeline: readonly TimedEvent[],
  { violation, momentMs }: FailurePoint,
): RunEvent[] {
  const { fromMs, toMs } = scenarioTimeSpan(scenario);
  const first = scenario.steps.find(({ kind }) => kind === 'Action');
  const beginMs = first === undefined ? fromMs : first.endedMs - first.durationMs;
  const rows = buildTimelineLanes(scenario, timeline).flatMap(({ bars, marks }) => {
    const shown = bars.filter(
      (bar) => bar.toMs > beginMs && (bar.fromMs >= beginMs || !routineKinds.includes(bar.kind)),
    );
    // Show the end of a partition too, because a returning replica then truncates the messages that the others lack.
    const over = shown.filter((bar) => bar.kind === 'cut' && bar.toMs < toMs);
    return shown
      .map(({ fromMs: atMs, text }) => ({ atMs: Math.max(atMs, beginMs), text }))
      .concat(over.map(({ toMs: atMs, text }) => ({ atMs, text: `over: ${text}` })))
      .concat(marks.filter(({ atMs }) => atMs >= beginMs));
  });
  rows.unshift(...unseenFaults(timeline));
  if (violation !== null && momentMs < toMs) rows.push({ atMs: momentMs, text: 'the first affected message was sent' });
  return rows.sort((a, b) => a.atMs - b.atMs);
}

/** Disk, clock and failpoint faults, which leave no signal or link event in the timeline. */
function unseenFaults(timeline: readonly TimedEvent[]): RunEvent[] {
  return timeline.flatMap((event) => {
    if (event.kind !== 'fault' || event.what !== 'begins') return [];
    const { what, how, isInternal } = faults[parseFaultName(event.fault)];
    return isInternal ? { atMs: event.atMs, text: `${event.server} ${what}: ${how.split(';')[0]}` } : [];
  });
}
