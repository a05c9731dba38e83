import { countWithNoun } from '../../../base/text/units.ts';
import type { Verdict } from '../../../base/verdict.ts';
import { type FailoverRecord, hasLostMessages, hasLostTopics } from '../../../model/known-issues/failovers.ts';
import type { KnownFailingList } from '../../../model/known-issues/known-failing.ts';
import { unexcusedAmong, unexcusedIssuesSentences } from '../verdict.ts';

export interface FailoversVerdict extends Verdict {
  /** The number of events that are still to be measured. */
  readonly lacking: number;
  /** The number of events with a failed check or a loss that no known issue explains. */
  readonly unexplained: number;
  readonly unexcusedIssues: readonly string[];
}

/**
 * Returns a line of text for each event that caused a failed check or missing messages that no known issue explains.
 */
export function describeUnexplainedFailovers(line: readonly FailoverRecord[]): string[] {
  return line
    .filter(({ missing, unexplained }) => missing ?? unexplained)
    .map(({ missing, failure, failed, started }) => {
      const what = `${missing ? 'Messages were missing' : 'A check failed'}${failed ? ` (${failed.join(', ')})` : ''}`;
      return `${what} after the event "${failure}" on the cluster of ${started}, and no known issue explains that.`;
    });
}

export function failoversVerdict(
  line: readonly FailoverRecord[],
  lacking: number,
  knownFailing?: KnownFailingList,
): FailoversVerdict {
  const hasUnexplainedLoss = (event: FailoverRecord) =>
    event.issues === undefined && (hasLostMessages(event) || hasLostTopics(event));
  const facts = {
    lacking,
    unexplained: line.filter((event) => event.unexplained ?? hasUnexplainedLoss(event)).length,
    unexcusedIssues: unexcusedAmong(
      line.flatMap(({ issues = [] }) => issues),
      knownFailing,
    ),
  };
  if (facts.unexplained + facts.unexcusedIssues.length > 0) return { outcome: 'failed', ...facts };
  return { outcome: lacking > 0 || line.some(({ missing }) => missing) ? 'undecided' : 'passed', ...facts };
}

export function failoversVerdictText({ outcome, lacking, unexplained, unexcusedIssues }: FailoversVerdict): string {
  const state = lacking > 0 ? 'incomplete' : outcome === 'undecided' ? 'inconclusive' : 'complete';
  return [
    `The measurement is ${state}. The table has its losses and outages.`,
    ...(unexplained === 0 ? [] : [`${countWithNoun(unexplained, 'event')} failed, which no known issue explains.`]),
    ...unexcusedIssuesSentences(unexcusedIssues),
  ].join(' ');
}
