import type { ScenarioResult, Verdict } from '../report/types.ts';
import { verdictWords } from '../report/verdicts.ts';
import type { ReleaseResult } from './search.ts';
import { tableLines } from '../../base/text/table.ts';
import type { Outcome } from '../../base/verdict.ts';

export interface ReleaseRun {
  readonly seed: number;
  readonly answer: ReleaseResult;
  readonly verdict: Verdict;
  readonly reason: string | null;
  readonly seconds: number;
  readonly source: 'played' | 'cache';
  /** The path of the HTML report, relative to the results folder. Null if the run could not start. */
  readonly report: string | null;
}

export interface TestedRelease {
  readonly release: string;
  /** The runs of the scenario on this release. The field is named `plays` in the output of `bisect --json`. */
  readonly plays: readonly ReleaseRun[];
}

/**
 * Whether the scenario itself failed. A scenario that passes although a known issue predicts a failure has the verdict
 * `fail`, but counts as passing here.
 */
export function releaseResultOfScenario({ verdict, steps }: Pick<ScenarioResult, 'verdict' | 'steps'>): ReleaseResult {
  if (verdict === 'inconclusive' || verdict === 'unsupported') return 'none';
  const isWhole = steps.every(({ status }) => status === 'PASSED' || status === 'SKIPPED');
  return verdict === 'pass' || (verdict === 'fail' && isWhole) ? 'passes' : 'fails';
}

/** The run that determines a release's result. One failure is enough, because it proves that a race exists. */
export function decidingRun({ plays }: TestedRelease): ReleaseRun {
  const first = (answer: ReleaseResult) => plays.find((run) => run.answer === answer);
  return first('fails') ?? first('passes') ?? plays.at(-1)!;
}

/** A release that cannot run the scenario at all leaves nothing open, unless no release can. */
export function bisectVerdict(tested: readonly TestedRelease[]): { readonly outcome: Outcome } {
  const runs = tested.map(decidingRun);
  if (runs.some(({ answer }) => answer === 'fails')) return { outcome: 'failed' };
  const supported = runs.filter(({ verdict }) => verdict !== 'unsupported');
  return {
    outcome: supported.length > 0 && supported.every(({ answer }) => answer === 'passes') ? 'passed' : 'undecided',
  };
}

/**
 * Formats one row of the table. The columns have fixed widths, because each row is printed as soon as its release
 * finishes.
 */
function rowLine(...cells: string[]): string {
  return tableLines([cells], { minWidths: [6, 13, 6], isRight: (column) => column === 2 })[0]!;
}

export function releaseLine(tested: TestedRelease): string {
  const { plays, release } = tested;
  const { answer, verdict } = decidingRun(tested);
  const word = verdictWords[answer === 'passes' ? 'pass' : verdict];
  const seconds = Math.round(plays.reduce((sum, run) => sum + run.seconds, 0));
  const count = plays.length === 1 ? '' : `, ${plays.length} runs`;
  const isKnown = plays.every(({ source }) => source === 'cache');
  return `${rowLine(release, word, `${seconds} s`)}${count}${isKnown ? ', from the cache' : ''}`;
}

export function renderBisectTable(releases: readonly string[], all: readonly TestedRelease[]): string {
  return releases
    .flatMap((release) => {
      const tested = all.find((tested) => tested.release === release);
      if (tested === undefined) return [rowLine(release, 'not run')];
      const { reason } = decidingRun(tested);
      return [releaseLine(tested), ...(reason === null ? [] : [rowLine('', reason)])];
    })
    .join('\n');
}
