import type { CommandResult } from '../../../base/text/result.ts';
import type { SimulatedVerdict } from './verdict.ts';

const advice: Readonly<Record<SimulatedVerdict['verdict'], string>> = {
  pass: 'Search other seeds and faults: run the command without --replay.',
  deviates: 'Look up the workarounds in docs/reference/known-issues.md.',
  fail: 'Read the logs, and confirm the violation on real processes.',
  inconclusive: 'Remove the cause, and replay it again.',
};

/**
 * Returns the final output of `campaign --replay`.\n@param pointers the lines of `story` that say where the logs are
 * and how to repeat the run
 */
export function replayResult(
  { verdict, cause, error }: SimulatedVerdict,
  story: readonly string[],
  pointers: readonly string[],
): CommandResult {
  const finding = cause && `${cause.isKnown ? 'Known issues' : 'Seen in simulation'}: ${cause.text}`;
  return {
    details: [story.filter((line) => !pointers.includes(line)).join('\n')],
    verdict: error ?? finding ?? 'Every check passed.',
    notTested: ['real processes', 'other seeds'],
    next: [advice[verdict], ...pointers],
  };
}
