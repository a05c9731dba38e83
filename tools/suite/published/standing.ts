// Combines the runs of the whole suite into one published result for each scenario and build.
import { judgeVersion } from '../../lab/judge/version.ts';
import { byBuild } from '../../model/known-issues/builds.ts';
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import {
  allRecordedRuns,
  type RecordedResult,
  type RecordedRun,
  recordedRuns,
} from '../../model/known-issues/recorded-results.ts';
import { verdictRank, verdicts } from '../report/verdicts.ts';
import { namesScenario } from '../../lab/judge/credit/credit.ts';
import { refersTo } from '../../model/known-issues/signature.ts';

/** The worst result that a scenario had on a release. A later pass cancels neither a failure nor missing messages. */
export interface Standing extends RecordedResult {
  /** Its results in all runs. */
  readonly results: readonly (RecordedResult & { readonly run: RecordedRun })[];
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

export interface PublishedBuild extends PublishedRelease {
  /**
   * The results of scenarios that have been edited since, or whose text is unknown. They remain as evidence of causes.
   */
  readonly earlier: readonly RecordedResult[];
}

/** The hash that each of today's scenarios has with one profile, by its id. */
export type ScenarioHashes = ReadonlyMap<string, string>;

export const publishedProfile = 'tuned';
export const referenceProfile = 'compressed';

/** The hashes for the published runs of Apache's server, and of Switchlab's own. */
export type CurrentHashes = Readonly<Record<'apache' | 'reference', ScenarioHashes>>;

type Outcome = Pick<RecordedResult, 'verdict' | 'loss' | 'losses' | 'missing'>;

/** Orders results by severity; lower is worse: data loss, other failures, missing messages, a pass, and no result. */
export function rankOf(result: Outcome): number {
  const tier = [result.loss === 'yes', hasFailed(result), missedMessages(result), isDecided(result), true].indexOf(
    true,
  );
  return tier * verdicts.length + verdictRank(result.verdict);
}

/**
 * Whether messages were missing that no known issue explains, although no loss was proven. Old results lack `missing`.
 */
export const missedMessages = ({ missing, verdict, loss, losses }: Outcome): boolean =>
  missing ?? (verdict !== 'deviates' && loss === 'unknown' && losses !== undefined);

export const hasFailed = ({ verdict, loss }: Outcome) => verdict === 'fail' || verdict === 'deviates' || loss === 'yes';
export const isDecided = (result: Outcome) => result.verdict === 'pass' || hasFailed(result);

/**
 * The baselines of `--fail-on new`, newest first. They have every result, because `changeOf` selects by the hash of the
 * compared one.
 */
export function publishedReleases(runs = recordedRuns()): PublishedRelease[] {
  const ofSuite = runs.filter(({ purpose }) => purpose === 'suite');
  return [...Map.groupBy(ofSuite, ({ release }) => release)].map(([release, releaseRuns]) => ({
    release,
    runs: releaseRuns,
    standings: standingsOf(releaseRuns),
  }));
}

/** The results of the suite on each build that is shown in detail. */
export function publishedBuilds(hashes: ScenarioHashes, runs = allRecordedRuns()): PublishedBuild[] {
  return byBuild(runs.filter(({ purpose }) => purpose === 'suite')).map((releaseRuns) =>
    publishedBuild(hashes, releaseRuns),
  );
}

/** Combines the runs of one build. A scenario stands with the worst result of its present text. */
export function publishedBuild(hashes: ScenarioHashes, runs: readonly RecordedRun[]): PublishedBuild {
  const isCurrent = ({ scenario, hash }: RecordedResult) => hash !== undefined && hash === hashes.get(scenario);
  return {
    release: runs[0]!.release,
    runs,
    standings: standingsOf(runs.map((run) => Object.assign({}, run, { results: run.results.filter(isCurrent) }))),
    earlier: runs.flatMap(({ results }) => results.filter((result) => !isCurrent(result))),
  };
}

/** Whether an earlier version of the checks gave this result. */
export function isOlder({ judge = 0 }: RecordedResult): boolean {
  return judge < judgeVersion;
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
