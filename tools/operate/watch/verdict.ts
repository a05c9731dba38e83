import type { Verdict } from '../../base/verdict.ts';
import { allServers, isResponding, type Snapshot } from '../../model/cluster/snapshot.ts';
import { type ProbeResult, totalsOf } from './probe-result.ts';

export interface WatchVerdict extends Verdict {
  /** The acknowledged messages of the probe that were lost. */
  readonly lost: number;
  /** True if a server did not respond at the end, or if a state or a message could not be checked. */
  readonly isIncomplete: boolean;
}

/**
 * @param uncheckedStates the number of states that could not be read at some time
 * @param probed null if there was no probe
 */
export function watchVerdict(last: Snapshot, uncheckedStates: number, probed: ProbeResult | null): WatchVerdict {
  const { acknowledged, lost, unchecked } = totalsOf(probed?.groups ?? []);
  const isLossOpen = probed !== null && (acknowledged === 0 || unchecked > 0);
  const isIncomplete = isLossOpen || uncheckedStates > 0 || !allServers(last).every(isResponding);
  if (lost > 0) return { outcome: 'failed', lost, isIncomplete };
  return { outcome: isIncomplete ? 'undecided' : 'passed', lost, isIncomplete };
}
