import type { FailoverRecord } from '../../../model/known-issues/failovers.ts';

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

export function failoversExitCode(line: readonly FailoverRecord[], lacking: number): number {
  if (line.some(({ unexplained }) => unexplained)) return 1;
  return lacking > 0 || line.some(({ missing }) => missing) ? 2 : 0;
}
