import { secondsText } from '../../../base/text/units.ts';
import type { Violation } from '../history/ledger.ts';
import type { ProgramResult } from './result.ts';
import type { ProgramLimits } from './evidence.ts';

/**
 * Judges how long sending and consuming stopped. An outage on an overloaded machine is only a doubt.
 * @param result null if nothing was measured
 * @param mustResume whether the program must resume even without a limit
 */
export function judgeOutages(
  result: ProgramResult | null,
  { outageMs, queueOutageMs }: ProgramLimits,
  mustResume: boolean,
): { violations: Violation[]; doubts: string[] } {
  const stops = [
    ['sending', result?.sending, outageMs, mustResume],
    ['consuming', result?.consuming, outageMs, mustResume],
    [
      'consuming in the worst queue',
      result?.worstQueue,
      queueOutageMs,
      mustResume && result?.consuming?.hasResumed !== false,
    ],
  ] as const;
  const texts = stops.flatMap(([what, stop, limitMs, isRequired]) => {
    if (!stop) return [];
    if (stop.hasResumed ? stop.stoppedMs <= (limitMs ?? Infinity) : limitMs === undefined && !isRequired) return [];
    const limit = limitMs === undefined ? '' : `, and the limit is ${secondsText(limitMs, 0)}`;
    const length = stop.hasResumed ? `stopped for ${secondsText(stop.stoppedMs)}` : 'did not resume during the failure';
    return `${what} ${length}${limit}`;
  });
  return result?.wasOverloaded
    ? { violations: [], doubts: texts.map((text) => `On an overloaded machine, ${text}.`) }
    : { violations: texts.map((text) => ({ check: 'program-outage', text, rows: [] })), doubts: [] };
}
