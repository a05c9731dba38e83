// The verdicts of the documented statements on each build that has published results. Each build is one column of the
// generated pages.
import { compare } from 'semver';
import { hasBytemanRules, isSameBuild, isStock } from '../../model/known-issues/builds.ts';
import { issuesRemainingAfterFixes, releaseMayHaveIssue } from '../../model/known-issues/known-issue.ts';
import {
  allRecordedRuns,
  type RecordedResult,
  type RecordedRun,
  referenceRelease,
} from '../../model/known-issues/recorded-results.ts';
import { isPrecondition } from '../../suite/report/decide.ts';
import { scenariosWithId } from '../../suite/report/scenarios/scenario-ids.ts';
import { type JudgedStatement, judgeSections, type ScenarioOutcome } from '../../suite/report/statements/judge.ts';
import { issuesWithIds } from '../../suite/report/statements/of-run.ts';
import type { PublishedRelease } from '../../suite/published/standing.ts';

const allPassed: NonNullable<RecordedResult['progress']> = { passed: Infinity, failed: [] };

export interface BuildVerdictColumn {
  readonly name: string;
  readonly build: PublishedRelease;
  /** The build's verdicts, keyed by statement id. */
  readonly verdicts: ReadonlyMap<string, JudgedStatement>;
}

/**
 * Returns one column per build: the reference server, then the stock releases from the oldest, then the current patched
 * build.
 * @param recorded all recorded runs. Those with the purpose `proof` can show an issue that the runs of the suite missed
 */
export function statementColumns(
  published: readonly PublishedRelease[],
  recorded = allRecordedRuns(),
): BuildVerdictColumn[] {
  const rank = ({ release, runs }: PublishedRelease) => (release === referenceRelease ? 0 : isStock(runs[0]!) ? 1 : 2);
  return published
    .filter((build) => !hasBytemanRules(build.runs[0]!))
    .sort((a, b) => rank(a) - rank(b) || compare(a.release, b.release))
    .map((build) => columnOf(build, recorded));
}

function columnOf(build: PublishedRelease, recorded: readonly RecordedRun[]): BuildVerdictColumn {
  const { release, standings } = build;
  const first = build.runs[0]!;
  const current = [...standings.values()].flatMap(({ results }) =>
    results.map((result) => outcomeOf(result, result.run)),
  );
  const shown = new Set(current.flatMap(({ issues }) => issues));
  const proofs = recorded
    .filter((run) => run.purpose === 'proof' && run.role === undefined && isSameBuild(run, first))
    .flatMap((run) => run.results.map((result) => Object.assign(outcomeOf(result, run), { steps: [], statements: [] })))
    .filter(({ issues }) => issues.some((issue) => !shown.has(issue)));
  const suspected = issuesRemainingAfterFixes([], first.patches).filter(
    (issue) => release !== referenceRelease && releaseMayHaveIssue(release, issue),
  );
  const judged = judgeSections([...current, ...proofs], suspected).flatMap(({ statements }) => statements);
  return {
    name: isStock(first) ? release : `patched ${first.series}`,
    build,
    verdicts: new Map(judged.map((judgement) => [judgement.statement.id, judgement])),
  };
}

/**
 * Converts a recorded result into the input for judging statements. The steps and tags are read from the scenario as it
 * is now, which is valid because a current result has the same scenario hash.
 */
function outcomeOf(result: RecordedResult, run: RecordedRun): ScenarioOutcome {
  const { scenario, issues = [], noted = [], findings = [], reason } = result;
  const { tags = [], steps = [] } = scenariosWithId(scenario)[0] ?? {};
  const { passed, failed } = result.progress ?? allPassed;
  const stateAt = (step: number) => (failed.includes(step) ? 'failed' : step <= passed ? 'passed' : 'undecided');
  return {
    scenario,
    statements: tags.map((tag) => tag.slice(1)),
    steps: steps
      .filter((step) => !isPrecondition(step))
      .map(({ type, text }, i) => ({ text, isOutcome: String(type) === 'Outcome', state: stateAt(i + 1) })),
    issues: issuesWithIds([...issues, ...noted]),
    findings,
    reason: reason ?? issuesWithIds(issues)[0]?.title ?? '',
    command: commandToRepeatResult(result, run),
  };
}

/**
 * Returns the command that repeats a recorded result. It names the release instead of the folder of a distribution,
 * which readers do not have.
 */
export function commandToRepeatResult({ scenario, ending = 'none' }: RecordedResult, run: RecordedRun): string {
  const { release, target = release, seed = 1 } = run;
  const releases = [release, ...target.replaceAll('apache:', '').split(',').slice(1)].join();
  const options = [
    `--target ${releases}`,
    ...(isStock(run) ? [] : ['--fixes patches']),
    `--seed ${seed}`,
    `--ending ${ending}`,
  ];
  return `npm run conformance -- ${scenario} ${options.join(' ')}`;
}
