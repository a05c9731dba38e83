import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import type { Violation } from '../../../lab/judge/history/ledger.ts';
import { type FaultName, faults } from '../../../lab/faults/faults.ts';
import { isFault, stepText } from '../action.ts';
import type { ExecutedAction, SimulatedRun } from './simulate.ts';

/**
 * What happened from the first action to the verdict. Each line begins with its time, as the servers' logs print it.
 */
export function simulatedRunStoryLines({
  played,
  timeline,
  violations,
  endMs,
}: Pick<SimulatedRun, 'played' | 'timeline' | 'violations' | 'endMs'>): string[] {
  const beginMs = played[0]?.atMs ?? 0;
  const roles = timeline.some(({ kind }) => kind === 'record') ? 'record' : 'route';
  const firstRoles = timeline.findLast(({ kind, atMs }) => kind === roles && atMs < beginMs);
  const events = timeline.filter(
    (event) => (event.atMs >= beginMs || event === firstRoles) && (event.kind !== 'route' || roles === 'route'),
  );
  const rows = [
    ...played.map((playedAction) => ({ atMs: playedAction.atMs, text: actionText(playedAction) })),
    ...events.map((event) => ({ atMs: event.atMs, text: eventText(event) })),
    ...violations.flatMap(({ origins: [first] = [], check }) =>
      first === undefined
        ? []
        : { atMs: first.fromMs, text: `${first.broker} acknowledges the first message of ${check}` },
    ),
    ...violations.map((violation) => ({ atMs: endMs, text: violationText(violation) })),
  ];
  return rows
    .filter(({ text }) => text !== undefined)
    .sort((a, b) => a.atMs - b.atMs)
    .filter(({ text }, i, all) => text !== all[i - 1]?.text)
    .map(({ atMs, text }) => `${new Date(atMs).toISOString().slice(11, 23)} ${text}`);
}

export function violationText({ check, summary, text }: Violation): string {
  return `${check}: ${summary ?? text}`;
}

/**
 * Returns the line for an action, if it needs one. A fault that was injected gets no line here, because the timeline
 * reports it with the names of its servers.
 */
function actionText({ action, isDone }: ExecutedAction): string | undefined {
  if (!isDone) return isFault(action) ? `not possible: ${stepText(action)}` : undefined;
  if (action.kind === 'check') return 'all faults end, and a check begins';
  return ['command', 'damage', 'hold'].includes(action.kind) ? stepText(action) : undefined;
}

function eventText(event: TimedEvent): string | undefined {
  if (event.kind === 'record')
    return `epoch ${event.masterEpoch}: master ${event.master ?? 'none'}, in sync ${event.inSync.join(', ')}`;
  if (event.kind === 'route') return `the NameServer lists master ${event.master ?? 'none'}`;
  if (event.kind !== 'fault') return undefined;
  const { what, endsProcess } = faults[event.fault as FaultName];
  if (event.what === 'begins') return `${event.server} ${what}`;
  return endsProcess ? `${event.server} is back` : `over: ${event.server} ${what}`;
}
