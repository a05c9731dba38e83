// Summarizes what the recorded runs show about a known issue.
import { gte, satisfies } from 'semver';
import { memoizeByIdentity } from '../../base/memoized.ts';
import type { KnownIssue } from './known-issue.ts';
import { type RecordedResult, type RecordedRun, recordedRuns, showsIssue } from './recorded-results.ts';

/**
 * The outcome of running an issue's scenario. `reproduced`: the scenario failed with the issue's signature. `failed`:
 * it failed in a way that no known issue explains. `undecided`: it could not be carried out, or another known issue
 * ended it.
 */
export type ProofOutcome = 'reproduced' | 'passed' | 'failed' | 'undecided';

/** One run of an issue's proof scenario. */
export interface ProofRun {
  readonly release: string;
  readonly outcome: ProofOutcome;
}

type Issue = Pick<KnownIssue, 'id' | 'role' | 'proof' | 'affected' | 'fixed'>;

const outlineOf = (scenario: string): string => scenario.split('/', 1)[0]!;
const resultsByOutline = memoizeByIdentity((results: readonly RecordedResult[]) =>
  Map.groupBy(results, ({ scenario }) => outlineOf(scenario)),
);

/** Returns the runs in which the server role that has the issue ran the tested release. */
export function runsOfRole({ role }: Pick<KnownIssue, 'role'>, runs: readonly RecordedRun[]): RecordedRun[] {
  return runs.filter((run) => run.role === undefined || run.role === role);
}

/** Returns the outcome of each recorded run of an issue's scenario, oldest release first. */
export function proofRunsOf(issue: Issue, runs = recordedRuns()): ProofRun[] {
  const wanted = issue.proof?.scenario;
  if (wanted === undefined) return [];
  return runsOfRole(issue, runs)
    .flatMap(({ release, results }) => {
      const scenarioResults = (resultsByOutline(results).get(outlineOf(wanted)) ?? []).filter(
        ({ scenario }) => scenario === wanted || scenario.startsWith(`${wanted}/`),
      );
      return scenarioResults.length === 0 ? [] : [{ release, outcome: proofOutcomeOf(issue.id, scenarioResults) }];
    })
    .reverse();
}

/**
 * Returns the outcome of one run of the scenario that should reproduce the issue `id`.
 * @param results one result for each row of the scenario's examples
 */
export function proofOutcomeOf(id: string, results: readonly RecordedResult[]): ProofOutcome {
  if (results.some((result) => showsIssue(result, id))) return 'reproduced';
  if (results.some(({ verdict }) => verdict === 'fail')) return 'failed';
  return results.every(({ verdict }) => verdict === 'pass') ? 'passed' : 'undecided';
}

export function isFixedIn(release: string, { affected, fixed }: Pick<KnownIssue, 'affected' | 'fixed'>): boolean {
  return fixed !== null && gte(release, fixed) && !satisfies(release, affected);
}
