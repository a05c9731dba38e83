// Combines the runs of the whole suite into one published result for each scenario and build.
import { judgeVersion } from '../../lab/judge/version.ts';
import { groupByCurrentBuild } from '../../model/known-issues/builds.ts';
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import {
  allRecordedRuns,
  type RecordedResult,
  type RecordedRun,
  recordedRuns,
} from '../../model/known-issues/recorded-results.ts';
import { verdictRank, verdicts } from '../report/verdicts.ts';
import { isScenarioInSymptom } from '../../lab/judge/credit/credit.ts';
import { selectsScenario } from '../../model/known-issues/signature.ts';

/** The worst result that a scenario had on a release. A later pass cancels neither a failure nor missing messages. */
export interface WorstPublishedResult extends RecordedResult {
  /** The scenario's results in all runs. */
  readonly results: readonly (RecordedResult & { readonly run: RecordedRun })[];
  /** True if another run may give a different result. */
  readonly dependsOnTiming: boolean;
  readonly run: RecordedRun;
}

export interface PublishedRelease {
  readonly release: string;
  readonly runs: readonly RecordedRun[];
  /** The worst result of each scenario, by scenario id. */
  readonly standings: ReadonlyMap<string, WorstPublishedResult>;
}

/** The current hash of each scenario for one profile, by scenario id. */
export type ScenarioHashes = ReadonlyMap<string, string>;

export const publishedProfile = 'tuned';
export const referenceProfile = 'compressed';

/** The current scenario hashes for published runs of Apache's server, and for those of the reference server. */
export type CurrentHashes = Readonly<Record<'apache' | 'reference', ScenarioHashes>>;

type Outcome = Pick<RecordedResult, 'verdict' | 'loss' | 'missing'>;

/** Orders results by severity; lower is worse: data loss, other failures, missing messages, a pass, and no result. */
export function resultSeverityRank(result: Outcome): number {
  const tier = [
    result.loss === 'yes',
    hasFailed(result),
    hasUnexplainedMissingMessages(result),
    isDecided(result),
    true,
  ].indexOf(true);
  return tier * verdicts.length + verdictRank(result.verdict);
}

/** Whether messages were missing that no known issue explains, although no loss was proven. */
export const hasUnexplainedMissingMessages = ({ missing }: Outcome): boolean => missing === true;

export const hasFailed = ({ verdict, loss }: Outcome) => verdict === 'fail' || verdict === 'deviates' || loss === 'yes';
export const isDecided = (result: Outcome) => result.verdict === 'pass' || hasFailed(result);

/**
 * Returns the published releases, newest first, which are the baselines for `--fail-on new`. They include results for
 * every version of a scenario, because `changeFromBaseline` selects by the hash of the result being compared.
 */
export function publishedReleases(runs = recordedRuns()): PublishedRelease[] {
  const ofSuite = runs.filter(({ purpose }) => purpose === 'suite');
  return [...Map.groupBy(ofSuite, ({ release }) => release)].map(([release, releaseRuns]) => ({
    release,
    runs: releaseRuns,
    standings: worstResultsByScenario(releaseRuns),
  }));
}

/** The results of the suite on each build that is shown in detail. */
export function publishedBuilds(hashes: ScenarioHashes, runs = allRecordedRuns()): PublishedRelease[] {
  return groupByCurrentBuild(runs.filter(({ purpose }) => purpose === 'suite')).map((releaseRuns) =>
    publishedBuild(hashes, releaseRuns),
  );
}

/** Combines the runs of one build. Each scenario gets the worst result among the runs of its current text. */
export function publishedBuild(hashes: ScenarioHashes, runs: readonly RecordedRun[]): PublishedRelease {
  const isCurrent = ({ scenario, hash }: RecordedResult) => hash !== undefined && hash === hashes.get(scenario);
  return {
    release: runs[0]!.release,
    runs,
    standings: worstResultsByScenario(
      runs.map((run) => Object.assign({}, run, { results: run.results.filter(isCurrent) })),
    ),
  };
}

/** Whether an earlier version of the checks gave this result. */
export function isFromOlderChecks({ judge = 0 }: RecordedResult): boolean {
  return judge < judgeVersion;
}

export function worstResultsByScenario(runs: readonly RecordedRun[]): Map<string, WorstPublishedResult> {
  const results = runs.flatMap((run) => run.results.map((result) => ({ ...result, run })));
  return new Map([...Map.groupBy(results, ({ scenario }) => scenario)].map(([id, all]) => [id, standingOf(all)]));
}

function standingOf(results: readonly (RecordedResult & { readonly run: RecordedRun })[]): WorstPublishedResult {
  const worst = results.toSorted((a, b) => resultSeverityRank(a) - resultSeverityRank(b))[0]!;
  const differ = new Set(results.filter(isDecided).map(resultSeverityRank)).size > 1;
  return {
    ...worst,
    results,
    dependsOnTiming: differ || results.some(({ flaky }) => flaky) || dependsOnRace(worst),
  };
}

/** Whether known issues fail the scenario only intermittently. False if any of them always fails it. */
function dependsOnRace({ scenario: id, issues = [], inAudit = [] }: RecordedResult): boolean {
  const applicable = knownIssues().filter((issue) => issues.includes(issue.id) && !inAudit.includes(issue.id));
  const naming = applicable.flatMap(({ shows = [] }) => shows.filter((shown) => isScenarioInSymptom(shown, { id })));
  if (naming.length > 0) return naming.every(({ sometimes }) => sometimes === true);
  const isProved = ({ proof, sometimes }: KnownIssue) =>
    proof !== undefined && selectsScenario(proof.scenario, id) && sometimes !== true;
  return issues.length > 0 && !applicable.some(isProved);
}
