// How long the faults of a simulated run stopped writes.
import { type Action, caseIdsOf, idle, isFault } from '../action.ts';
import type { PlayedAction } from './simulate.ts';
import type { SendAttempt } from '../../../lab/judge/history/ledger.ts';

/** The name of a round, and its longest stop. Null if the run ended during a stop. */
export type WriteStop = readonly [round: string, ms: number | null];

type Send = Pick<SendAttempt, 'sentMs' | 'answeredMs' | 'outcome'>;

/**
 * A stop lasts from a send until it or any later send is acknowledged. A round is the faults before a check, and ends
 * with that check. Rounds in which the workload was idle are left out.
 */
export function writeStopsOf(
  actions: readonly Action[],
  played: readonly PlayedAction[],
  sends: readonly Send[],
): WriteStop[] {
  let resumedMs = Infinity;
  const waits = sends
    .toSorted((a, b) => b.sentMs - a.sentMs || Number(b.outcome === 'SEND_OK') - Number(a.outcome === 'SEND_OK'))
    .map(({ sentMs, answeredMs, outcome }) => {
      if (outcome === 'SEND_OK') resumedMs = Math.min(resumedMs, answeredMs);
      return { sentMs, ms: resumedMs - sentMs };
    });
  let first = 0;
  return played.flatMap(({ action: check }, i): WriteStop[] => {
    if (check.kind !== 'check') return [];
    const round = played.slice(first, i);
    first = i + 1;
    const fault = round.find(({ action, isDone }) => isDone && isFault(action));
    if (fault === undefined || round.some(({ action }) => action.kind === 'command' && action.command === idle))
      return [];
    const duringFault = waits.filter(
      ({ sentMs }) => sentMs >= fault.atMs && sentMs < (played[i + 1]?.atMs ?? Infinity),
    );
    const longest = duringFault.reduce((most, { ms }) => Math.max(most, ms), 0);
    // Only the last check of a case has its name.
    const [name = ''] = caseIdsOf(actions.slice(i));
    return duringFault.length === 0 ? [] : [[name, longest === Infinity ? null : longest]];
  });
}
