// How long the faults of a simulated run stopped writes.
import { type Action, caseIdsOf, idleWorkloadStep, isFault } from '../action.ts';
import type { ExecutedAction } from './simulate.ts';
import type { SendAttempt } from '../../../lab/judge/history/ledger.ts';

/**
 * The name of a round of faults, and its longest write outage. The duration is null if the run ended during an outage.
 */
export type RoundWriteOutage = readonly [round: string, ms: number | null];

type Send = Pick<SendAttempt, 'sentMs' | 'answeredMs' | 'outcome'>;

/**
 * Returns the longest write outage of each round. An outage lasts from a send until that send or any later one is
 * acknowledged. A round consists of the faults before a check, and ends with that check. Rounds in which the workload
 * was idle are omitted.
 */
export function longestWriteOutages(
  actions: readonly Action[],
  played: readonly ExecutedAction[],
  sends: readonly Send[],
): RoundWriteOutage[] {
  let resumedMs = Infinity;
  const waits = sends
    .toSorted((a, b) => b.sentMs - a.sentMs || Number(b.outcome === 'SEND_OK') - Number(a.outcome === 'SEND_OK'))
    .map(({ sentMs, answeredMs, outcome }) => {
      if (outcome === 'SEND_OK') resumedMs = Math.min(resumedMs, answeredMs);
      return { sentMs, ms: resumedMs - sentMs };
    });
  let first = 0;
  return played.flatMap(({ action: check }, i): RoundWriteOutage[] => {
    if (check.kind !== 'check') return [];
    const round = played.slice(first, i);
    first = i + 1;
    const fault = round.find(({ action, isDone }) => isDone && isFault(action));
    if (
      fault === undefined ||
      round.some(({ action }) => action.kind === 'command' && action.command === idleWorkloadStep)
    )
      return [];
    const duringFault = waits.filter(
      ({ sentMs }) => sentMs >= fault.atMs && sentMs < (played[i + 1]?.atMs ?? Infinity),
    );
    const longest = duringFault.reduce((most, { ms }) => Math.max(most, ms), 0);
    // Search forwards for the case's id, because only the last check of a case carries it.
    const [name = ''] = caseIdsOf(actions.slice(i));
    return duringFault.length === 0 ? [] : [[name, longest === Infinity ? null : longest]];
  });
}
