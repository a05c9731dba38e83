import type { Attempt, Violation } from '../check/ledger.ts';
import { type FaultName, faults } from '../faults/faults.ts';
import type { RecordEvent, Timed } from '../run/timeline.ts';

/**
 * Adds to a data loss which broker acknowledged the first lost message, and the faults of that time: the step that detects a loss is
 * seldom the one that caused it.
 * @param history what happened to their cluster, in order
 * @param storedBy name of the broker that acknowledged a message, where that is known: a former master may have done so
 */
export function withLossContext(
  violations: readonly Violation[],
  lost: readonly Attempt[],
  history: readonly Timed[],
  storedBy: (attempt: Attempt) => string | undefined,
): readonly Violation[] {
  const [first] = lost.toSorted((a, b) => a.answeredMs - b.answeredMs);
  if (first === undefined) return violations;
  const before = history.filter(({ atMs }) => atMs <= first.answeredMs);
  const record = before.findLast(
    (event): event is Timed<RecordEvent> => event.kind === 'record' && event.group === first.brokerName,
  );
  const set = record === undefined ? [] : [`the SyncStateSet is ${record.inSync.join(' and ')}`];
  const state = [...openFaults(before), ...set];
  const then = state.length === 0 ? '' : ` in this state: ${state.join(', ')}`;
  const who = storedBy(first) ?? record?.master ?? first.brokerName;
  const what = `acknowledged messages are lost. ${who} acknowledged the first of them${then}`;
  const [text, singular] = [`${lost.length} ${what}`, lost.length === 1 ? what : undefined];
  return violations.map((one) =>
    one.check === 'no-acknowledged-loss' ? { ...one, text, summary: text, singular } : one,
  );
}

function openFaults(history: readonly Timed[]): string[] {
  const open = new Map<string, string>();
  for (const event of history) {
    if (event.kind !== 'fault') continue;
    if (event.what === 'mended') open.delete(`${event.server} ${event.fault}`);
    else open.set(`${event.server} ${event.fault}`, `${event.server} ${faults[event.fault as FaultName].what}`);
  }
  return [...open.values()];
}
