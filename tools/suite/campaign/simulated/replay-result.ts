import type { CommandResult } from '../../../base/text/result.ts';
import type { Verdict } from '../../../base/verdict.ts';
import type { KnownFailingList } from '../../../model/known-issues/known-failing.ts';
import { unexcusedAmong, unexcusedIssuesSentences } from '../verdict.ts';
import type { SimulatedVerdict } from './verdict.ts';

const advice: Readonly<Record<SimulatedVerdict['verdict'], string>> = {
  pass: 'Search other seeds and faults: run the command without --replay.',
  deviates: 'Look up the workarounds in docs/reference/known-issues.md.',
  fail: 'Read the logs, and confirm the violation on real processes.',
  inconclusive: 'Remove the cause, and replay it again.',
};

const outcomes = { pass: 'passed', deviates: 'passed', fail: 'failed', inconclusive: 'undecided' } as const;

/**
 * Returns the verdict and the final output of `campaign --replay`.
 * @param pointers the lines of `story` that say where the logs are and how to repeat the run
 */
export function replayResult(
  { verdict, cause, error, knownIssues = [] }: SimulatedVerdict,
  story: readonly string[],
  pointers: readonly string[],
  knownFailing?: KnownFailingList,
): CommandResult & Verdict {
  const unexcused = verdict === 'deviates' ? unexcusedAmong(knownIssues, knownFailing) : [];
  const finding = cause && `${cause.isKnown ? 'Known issues' : 'Seen in simulation'}: ${cause.text}`;
  return {
    outcome: unexcused.length > 0 ? 'failed' : outcomes[verdict],
    details: [story.filter((line) => !pointers.includes(line)).join('\n')],
    verdict: error ?? unexcusedIssuesSentences(unexcused)[0] ?? finding ?? 'Every check passed.',
    notTested: ['real processes', 'other seeds'],
    next: [advice[verdict], ...pointers],
  };
}
