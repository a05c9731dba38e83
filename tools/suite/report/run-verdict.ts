// The verdict of a conformance run, from which its result line, exit code, page, JSON, JUnit and SARIF follow.
import { exitCodeOf, type Outcome, type Verdict, worstOutcome } from '../../base/verdict.ts';
import { isProvenFailure } from './decide.ts';
import { isInvalidScenario } from './invalid-scenario.ts';
import { lossOf } from './loss.ts';
import { identitiesWithoutScenario } from './scenarios/scenario-names.ts';
import type { RunReport, ScenarioResult } from './types.ts';

/** What the user expects to fail, and what they have asked to be decided. */
export type Expectations = Pick<RunReport, 'failOn' | 'knownFailing'>;
export type JudgedResults = Expectations & Pick<RunReport, 'scenarios' | 'left' | 'selected' | 'table'>;

export interface RunVerdict extends Verdict {
  readonly failed: readonly ScenarioResult[];
  readonly undecided: readonly ScenarioResult[];
  /** The scenarios that failed as the user's list or baseline expects. */
  readonly excused: readonly ScenarioResult[];
  /** Why the run is no success even if none of its scenarios is failed or undecided. */
  readonly gap: 'unfinished' | 'nothing-tested' | 'incomplete-table' | null;
  /** True if a feature is invalid, which may have caused every failure that is not proven. */
  readonly isUsageError: boolean;
}

export function runVerdict(results: JudgedResults): RunVerdict {
  const { scenarios } = results;
  const byOutcome = Object.groupBy(scenarios, (scenario) => scenarioOutcome(scenario, results));
  const { failed = [], undecided = [], passed = [] } = byOutcome;
  const gap = gapOf(results);
  const isProven = failed.some((result) => isProvenFailure(result) || lossOf(result).answer === 'yes');
  return {
    outcome: worstOutcome([...(Object.keys(byOutcome) as Outcome[]), gap === null ? 'passed' : 'undecided']),
    failed,
    undecided,
    excused: passed.filter(hasFailure),
    gap,
    isUsageError: !isProven && scenarios.some(isInvalidScenario),
  };
}

export function runExitCode(verdict: RunVerdict): number {
  return verdict.isUsageError ? 3 : exitCodeOf(verdict);
}

/**
 * Returns what one result means for its run. A known issue explains a failure, but only the user's list or baseline
 * excuses it. The result must already have been compared with the baseline.
 */
export function scenarioOutcome(result: ScenarioResult, { failOn = [], knownFailing }: Expectations): Outcome {
  const onNew = failOn.includes('new');
  const onLoss = failOn.includes('loss');
  const { verdict, published } = result;
  const change = published?.change ?? 'not-compared';
  const loss = lossOf(result).answer;
  if ((onLoss && loss === 'yes') || (onNew && change === 'new-failure')) return 'failed';
  const isUnsettled = onNew && verdict === 'deviates' && change !== 'unchanged';
  const isExcused = (onNew && change === 'unchanged') || isListed(result, knownFailing);
  if (hasFailure(result) && !isExcused && !isUnsettled) return 'failed';
  const wasDecided = ['pass', 'fail', 'deviates'].includes(published?.verdict ?? '');
  const isOpen =
    isUnsettled ||
    verdict === 'inconclusive' ||
    (verdict === 'unsupported' && failOn.length > 0 && wasDecided) ||
    (onLoss && loss === 'unknown');
  return isOpen ? 'undecided' : 'passed';
}

/** The number of selected scenarios that have no result. */
export function countUnfinished({ scenarios, left = 0, selected = [] }: JudgedResults): number {
  return Math.max(left, identitiesWithoutScenario(scenarios, selected).length);
}

/** A scenario that could not be completed may still have shown a known issue, or lost messages. */
function hasFailure(result: ScenarioResult): boolean {
  const { verdict, knownIssues = [] } = result;
  return verdict === 'fail' || verdict === 'deviates' || knownIssues.length > 0 || lossOf(result).answer === 'yes';
}

function isListed({ verdict, knownIssues = [] }: ScenarioResult, list: Expectations['knownFailing']): boolean {
  if (list === undefined || verdict === 'fail' || knownIssues.length === 0) return false;
  return knownIssues.every((id) => id in list.lines);
}

function gapOf(results: JudgedResults): RunVerdict['gap'] {
  const { scenarios, table } = results;
  if (countUnfinished(results) > 0) return 'unfinished';
  // A shard may be empty.
  if (scenarios.length > 0 && scenarios.every(({ verdict }) => verdict === 'unsupported')) return 'nothing-tested';
  return table?.isIncomplete ? 'incomplete-table' : null;
}
