// Combines the runs of the whole suite into one published result for each scenario and release.
import { type KnownIssue, knownIssues, releaseMayHaveIssue } from '../../model/known-issues/known-issue.ts';
import { type RecordedResult, type RecordedRun, recordedRuns } from '../../model/known-issues/recorded-results.ts';
import { namesScenario } from '../report/credit.ts';
import { refersTo } from '../report/scenarios/scenario-ids.ts';

/** The worst result that a scenario had on a release. A later pass does not cancel a failure. */
export interface Standing extends RecordedResult {
  /** Every known issue that has explained a failure of it, in any run. */
  readonly allIssues: readonly string[];
  /** Another run may give another result. */
  readonly dependsOnTiming: boolean;
  readonly run: RecordedRun;
}

export interface PublishedRelease {
  readonly release: string;
  readonly runs: readonly RecordedRun[];
  /** By scenario id. */
  readonly standings: ReadonlyMap<string, Standing>;
}

const worstFirst = ['fail', 'deviates', 'pass', 'inconclusive', 'unsupported'] as const;

/** Lower is worse. Data loss comes first, and a result that decides nothing comes last. */
export function rankOf({ verdict, lost }: Pick<RecordedResult, 'verdict' | 'lost'>): number {
  return worstFirst.indexOf(verdict) + (lost ? 0 : worstFirst.length);
}

export const hasFailed = ({ verdict, lost }: RecordedResult) =>
  verdict === 'fail' || verdict === 'deviates' || lost === true;
export const isDecided = (result: RecordedResult) => result.verdict === 'pass' || hasFailed(result);

/** Newest first. */
export function publishedReleases(runs = recordedRuns()): PublishedRelease[] {
  const ofSuite = runs.filter(({ purpose }) => purpose === 'suite');
  return [...Map.groupBy(ofSuite, ({ release }) => release)].map(([release, own]) => {
    const results = own.flatMap((run) => run.results.map((result) => ({ ...result, run })));
    const byScenario = [...Map.groupBy(results, ({ scenario }) => scenario)];
    return { release, runs: own, standings: new Map(byScenario.map(([id, all]) => [id, standingOf(all, release)])) };
  });
}

function standingOf(results: readonly (RecordedResult & { readonly run: RecordedRun })[], release: string): Standing {
  const worst = results.toSorted((a, b) => rankOf(a) - rankOf(b))[0]!;
  const differ = new Set(results.filter(isDecided).map(rankOf)).size > 1;
  return {
    ...worst,
    allIssues: [...new Set(results.flatMap(({ issues = [] }) => issues))],
    dependsOnTiming: differ || results.some(({ flaky }) => flaky) || dependsOnRace(worst, release),
  };
}

/** Whether known issues fail the scenario only now and then. One that always fails it settles the result. */
function dependsOnRace({ scenario: id, issues = [] }: RecordedResult, release: string): boolean {
  const applicable = knownIssues().filter((issue) => releaseMayHaveIssue(release, issue));
  const naming = applicable.flatMap(({ shows = [] }) => shows.filter((shown) => namesScenario(shown, { id })));
  if (naming.length > 0) return naming.every(({ sometimes }) => sometimes === true);
  const isProved = ({ id: issue, proof, sometimes }: KnownIssue) =>
    issues.includes(issue) && proof !== undefined && refersTo(proof.scenario, id) && sometimes !== true;
  return issues.length > 0 && !applicable.some(isProved);
}
