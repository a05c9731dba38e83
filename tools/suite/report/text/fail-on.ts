import { countWithNoun } from '../../../base/text/units.ts';
import { type JudgedResults, runExitCode, runVerdict } from '../run-verdict.ts';
import type { ScenarioResult } from '../types.ts';

/** Names the scenarios that decide the exit code under `--fail-on`. Null without that option. */
export function failOnSummaryText(report: JudgedResults): string | null {
  if (report.failOn === undefined) return null;
  const verdict = runVerdict(report);
  const { outcome, failed, undecided } = verdict;
  const named = (some: readonly ScenarioResult[]) =>
    `${countWithNoun(some.length, 'scenario')} (${some.map(({ id, name }) => id ?? name).join(', ')})`;
  const answers = {
    passed: 'passed',
    failed: `failed in ${named(failed)}`,
    undecided:
      undecided.length === 0 ? 'no answer, because the run is incomplete' : `no answer for ${named(undecided)}`,
  };
  return `--fail-on ${report.failOn.join(',')}: ${answers[outcome]}. Exit code ${runExitCode(verdict)}.`;
}
