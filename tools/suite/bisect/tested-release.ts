import type { ScenarioResult, Verdict } from '../report/types.ts';
import { verdictWords } from '../report/verdicts.ts';
import type { ReleaseAnswer } from './search.ts';
import { tableLines } from '../../base/text/table.ts';

export interface ReleaseRun {
  readonly seed: number;
  readonly answer: ReleaseAnswer;
  readonly verdict: Verdict;
  readonly reason: string | null;
  readonly seconds: number;
  readonly source: 'played' | 'cache';
  /** The path of the HTML report, relative to the results folder. Null if the run could not start. */
  readonly report: string | null;
}

export interface TestedRelease {
  readonly release: string;
  /** The runs. The name `plays` is part of the output of `bisect --json`. */
  readonly plays: readonly ReleaseRun[];
}

/**
 * Whether the scenario itself failed. A scenario that passes although a known issue predicts a failure has the verdict
 * `fail`, but counts as passing here.
 */
export function answerOf({ verdict, steps }: Pick<ScenarioResult, 'verdict' | 'steps'>): ReleaseAnswer {
  if (verdict === 'inconclusive' || verdict === 'unsupported') return 'none';
  const isWhole = steps.every(({ status }) => status === 'PASSED' || status === 'SKIPPED');
  return verdict === 'pass' || (verdict === 'fail' && isWhole) ? 'passes' : 'fails';
}

/** The run that determines a release's result. One failure is enough, because it proves that a race exists. */
export function decidingRun({ plays }: TestedRelease): ReleaseRun {
  const first = (answer: ReleaseAnswer) => plays.find((run) => run.answer === answer);
  return first('fails') ?? first('passes') ?? plays.at(-1)!;
}

/** Rows are printed as their releases finish, so the columns have fixed widths. */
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

export function renderTable(releases: readonly string[], all: readonly TestedRelease[]): string {
  return releases
    .flatMap((release) => {
      const tested = all.find((tested) => tested.release === release);
      if (tested === undefined) return [rowLine(release, 'not run')];
      const { reason } = decidingRun(tested);
      return [releaseLine(tested), ...(reason === null ? [] : [rowLine('', reason)])];
    })
    .join('\n');
}
