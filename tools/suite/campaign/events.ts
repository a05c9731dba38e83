import { faultNamed, faults } from '../../lab/faults/faults.ts';
import type { FailurePoint } from '../report/failure.ts';
import { lanesOf, spanOf } from '../report/lanes.ts';
import type { ScenarioResult } from '../report/types.ts';
import type { Timed } from '../../lab/judge/history/events.ts';

export interface RunEvent {
  readonly atMs: number;
  readonly text: string;
}

/** Events that occur all the time are not informative. */
const usual = ['starts', 'runs'];

/**
 * The actions on a cluster and their effects, in order. Starts at the first action, with the cluster's state at that
 * time.
 */
export function eventsOf(
  scenario: ScenarioResult,
  timeline: readonly Timed[],
  { violation, momentMs }: FailurePoint,
): RunEvent[] {
  const { fromMs, toMs } = spanOf(scenario);
  const first = scenario.steps.find(({ kind }) => kind === 'Action');
  const beginMs = first === undefined ? fromMs : first.endedMs - first.durationMs;
  const rows = lanesOf(scenario, timeline).flatMap(({ bars, marks }) => {
    const shown = bars.filter((bar) => bar.toMs > beginMs && (bar.fromMs >= beginMs || !usual.includes(bar.kind)));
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
function unseenFaults(timeline: readonly Timed[]): RunEvent[] {
  return timeline.flatMap((event) => {
    if (event.kind !== 'fault' || event.what !== 'begins') return [];
    const { what, how, isInternal } = faults[faultNamed(event.fault)];
    return isInternal ? { atMs: event.atMs, text: `${event.server} ${what}: ${how.split(';')[0]}` } : [];
  });
}
