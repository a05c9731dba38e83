import { secondsText } from '../../../../base/text/units.ts';
import type { Violation } from '../../../judge/history/ledger.ts';
import type { Interruption, ProgramResult } from '../../../run/program-result.ts';
import type { ProgramLimits } from './evidence.ts';

/**
 * Judges how long sending and consuming stopped. An outage on an overloaded machine is only a doubt.
 * @param result null if nothing was measured
 * @param mustResume whether the program must resume even without a limit
 */
export function judgeOutages(
  result: ProgramResult | null,
  { outageMs }: ProgramLimits,
  mustResume: boolean,
): { violations: Violation[]; doubts: string[] } {
  const limit = outageMs === undefined ? '' : `, and the limit is ${secondsText(outageMs, 0)}`;
  const isAllowed = ({ hasResumed, stoppedMs }: Interruption) =>
    outageMs === undefined ? hasResumed || !mustResume : hasResumed && stoppedMs <= outageMs;
  const texts = (['sending', 'consuming'] as const).flatMap((what) => {
    const stop = result?.[what] ?? null;
    if (stop === null || isAllowed(stop)) return [];
    const length = stop.hasResumed ? `stopped for ${secondsText(stop.stoppedMs)}` : 'did not resume during the failure';
    return `${what} ${length}${limit}`;
  });
  return result?.wasOverloaded
    ? { violations: [], doubts: texts.map((text) => `On an overloaded machine, ${text}.`) }
    : { violations: texts.map((text) => ({ check: 'program-outage', text, rows: [] })), doubts: [] };
}
