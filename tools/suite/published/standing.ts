// Combines the runs of the whole suite into one published result for each scenario and release.
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import {
  allRecordedRuns,
  type RecordedResult,
  type RecordedRun,
  recordedRuns,
} from '../../model/known-issues/recorded-results.ts';
import { namesScenario } from '../report/credit.ts';
import { refersTo } from '../report/scenarios/scenario-ids.ts';
import { verdictRank, verdicts } from '../report/verdicts.ts';

/** The worst result that a scenario had on a release. A later pass does not cancel a failure. */
export interface Standing extends RecordedResult {
  /** Its results in all runs. */
  readonly results: readonly RecordedResult[];
  /** Another run may give another result. */
  readonly dependsOnTiming: boolean;
  readonly run: RecordedRun;
}

export interface PublishedRelease {
  readonly release: string;
  readonly runs: readonly RecordedRun[];
  /** Every result, oldest first, including those that a run with more fixes has replaced. */
  readonly history: readonly RecordedResult[];
  /** By scenario id. */
  readonly standings: ReadonlyMap<string, Standing>;
}

type Outcome = Pick<RecordedResult, 'verdict' | 'loss'>;

/** Orders results by severity; lower is worse. Data loss comes first, and inconclusive and unsupported results come last. */
export function rankOf({ verdict, loss }: Outcome): number {
  const tier = loss === 'yes' ? 0 : isDecided({ verdict }) ? 1 : 2;
  return tier * verdicts.length + verdictRank(verdict);
}

export const hasFailed = ({ verdict, loss }: Outcome) => verdict === 'fail' || verdict === 'deviates' || loss === 'yes';
export const isDecided = (result: Outcome) => result.verdict === 'pass' || hasFailed(result);

/** Newest first. */
export function publishedReleases(runs = recordedRuns()): PublishedRelease[] {
  const ofSuite = runs.filter(({ purpose }) => purpose === 'suite');
  return [...Map.groupBy(ofSuite, ({ release }) => release)].map(([release, own]) => ({
    release,
    runs: own,
    history: historyOf(release, own),
    standings: standingsOf(own),
  }));
}

/** The same for the runs with Switchlab's fixes. Rules and source patches are different code, so each has its own results. */
export function publishedWithFixes(runs = allRecordedRuns()): PublishedRelease[] {
  const fixed = runs.filter(({ fixes, purpose }) => fixes !== undefined && purpose === 'suite');
  return [fixed.filter(({ patches }) => !patches), fixed.filter(({ patches }) => patches)].flatMap(withLatestFixes);
}

/** After a fix is added, the rerun of a scenario replaces its earlier results. */
function withLatestFixes(fixed: readonly RecordedRun[]): PublishedRelease[] {
  const withoutReplaced = (run: RecordedRun): RecordedRun => {
    const own = new Set(run.fixes);
    const hasMore = (fixes: ReadonlySet<string>) => fixes.size > own.size && fixes.isSupersetOf(own);
    const later = fixed.filter(({ release, fixes }) => release === run.release && hasMore(new Set(fixes)));
    const rerun = new Set(later.flatMap(({ results }) => results.filter(isDecided)).map(({ scenario }) => scenario));
    return { ...run, results: run.results.filter(({ scenario }) => !rerun.has(scenario)) };
  };
  return publishedReleases(fixed.map(withoutReplaced)).map((one) =>
    Object.assign(one, { history: historyOf(one.release, fixed) }),
  );
}

function historyOf(release: string, runs: readonly RecordedRun[]): RecordedResult[] {
  const own = runs.filter((run) => run.release === release);
  return own.sort((a, b) => a.started.localeCompare(b.started)).flatMap(({ results }) => results);
}

/** `5.5.1`, `5.5.1 with fixes` or `5.5.1 with patches`. */
export function buildName({ release, fixes, patches }: Pick<RecordedRun, 'release' | 'fixes' | 'patches'>): string {
  return fixes === undefined ? release : `${release} with ${patches === undefined ? 'fixes' : 'patches'}`;
}

export function standingsOf(runs: readonly RecordedRun[]): Map<string, Standing> {
  const results = runs.flatMap((run) => run.results.map((result) => ({ ...result, run })));
  return new Map([...Map.groupBy(results, ({ scenario }) => scenario)].map(([id, all]) => [id, standingOf(all)]));
}

function standingOf(results: readonly (RecordedResult & { readonly run: RecordedRun })[]): Standing {
  const worst = results.toSorted((a, b) => rankOf(a) - rankOf(b))[0]!;
  const differ = new Set(results.filter(isDecided).map(rankOf)).size > 1;
  return {
    ...worst,
    results,
    dependsOnTiming: differ || results.some(({ flaky }) => flaky) || dependsOnRace(worst),
  };
}

/** Whether known issues fail the scenario only intermittently. False if any of them always fails it. */
function dependsOnRace({ scenario: id, issues = [], inAudit = [] }: RecordedResult): boolean {
  const applicable = knownIssues().filter((issue) => issues.includes(issue.id) && !inAudit.includes(issue.id));
  const naming = applicable.flatMap(({ shows = [] }) => shows.filter((shown) => namesScenario(shown, { id })));
  if (naming.length > 0) return naming.every(({ sometimes }) => sometimes === true);
  const isProved = ({ proof, sometimes }: KnownIssue) =>
    proof !== undefined && refersTo(proof.scenario, id) && sometimes !== true;
  return issues.length > 0 && !applicable.some(isProved);
}
