import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { countWithNoun, durationText } from '../../base/text/units.ts';
import type { KnownFailingList } from '../../model/known-issues/known-failing.ts';
import { testsCell } from '../report/compatibility.ts';
import { cucumberPathsOf } from '../report/scenarios/scenario-ids.ts';
import type { Shard, ScenarioResult } from '../report/types.ts';
import { buildMatrixLineUp, lineUpRunReport } from './assemble.ts';
import { type CellCache, copyEvidence } from './cache.ts';
import { hashOfSources } from './content-hash.ts';
import { splitNamedAndComparisons, findReferenceLineUp, compatibilityTableFor } from './line-up.ts';
import { type Matrix, matrixSchema } from './result.ts';
import { planCellsToRun, cellsFittingTimeLeft, uncoveredFacets } from './starting-point.ts';
import { gridText } from './text.ts';
import { withOutcome } from './verdict.ts';
import type { PlannedLineUp } from './work.ts';
import { writeLineUpReport, writeMatrix } from './write.ts';

export interface MatrixRunOptions {
  readonly run: string;
  /** The result folder, which the caller has locked. */
  readonly folder: string;
  readonly planned: readonly PlannedLineUp[];
  readonly startedMs: number;
  readonly seed: number;
  /**
   * The value of `hashOfSuite` when the work was planned. `sourcesHash` is the value of `hashOfSources` at that time.
   */
  readonly suiteHash: string;
  readonly sourcesHash: string;
  readonly shard: Shard | null;
  /** The time limit in seconds. */
  readonly budget: number | null;
  readonly cache: CellCache;
  readonly readsCache: boolean;
  readonly knownFailing?: KnownFailingList;
  readonly interrupted: AbortSignal;
  /** Runs the selected scenarios of the table. Throws `SetupError` if the line-up cannot start. */
  readonly runLineUp: (
    lineUp: PlannedLineUp,
    selection: { readonly run: string; readonly features: readonly string[]; readonly stop: AbortSignal },
  ) => Promise<readonly ScenarioResult[]>;
  readonly say: (line: string) => void;
  readonly warn: (line: string) => void;
}

/**
 * Runs the missing cells of every line-up, those of the named releases first, and writes the matrix after each line-up.
 */
export async function runMatrix(options: MatrixRunOptions): Promise<Matrix> {
  const { run, folder, planned, startedMs, seed, shard, budget, cache, interrupted, say, warn } = options;
  const start = planCellsToRun(planned, (key) => (options.readsCache ? cache.find(key) : null), { shard, budget });
  const progress = new Map(start.progress);
  const timeIsUp = budget === null ? new AbortController().signal : AbortSignal.timeout(budget * 1000);
  const stop = AbortSignal.any([interrupted, timeIsUp]);

  const refusals = new Map<string, string>();
  /** The expected seconds of each cell that was attempted, by key. */
  const tried = new Map<string, number>();
  const { named, comparisons } = splitNamedAndComparisons(planned);
  say(totalText(planned, start.todo));
  for (const [turn, lineUp] of [...named, ...comparisons].entries()) {
    const i = planned.indexOf(lineUp);
    const fitting = budget === null ? start.todo : fittingNow(budget);
    const todo = lineUp.work.filter(({ key }) => fitting.has(key) && !progress.has(key));
    say(`[${turn + 1}/${planned.length}] ${lineUp.name}: ${announce(lineUp, todo)}`);
    if (todo.length === 0 || stop.aborted) continue;
    for (const { key, seconds } of todo) tried.set(key, seconds);
    const features = cucumberPathsOf(todo.map(({ scenario }) => scenario));
    const results = await options
      .runLineUp(lineUp, { run: `${run}/${folderOf(lineUp, i)}`, features, stop })
      .catch((thrown: unknown) => {
        if (!(thrown instanceof SetupError)) throw thrown;
        // Only warn, because the other line-ups can still run.
        warn(thrown.message);
        for (const { key } of todo) refusals.set(key, thrown.message);
        return [];
      });
    const isAsPlanned = hashOfSources() === options.sourcesHash;
    if (!isAsPlanned) warn(`${lineUp.name}: the sources changed during the run, so the result is not cached.`);
    for (const { key, cell, isCacheable } of todo) {
      const result = results.find((result) => testsCell(result, cell));
      // The run may have been stopped before this cell started.
      if (result === undefined || result.steps.length === 0) continue;
      const tested = { result, folder: path.join(folder, folderOf(lineUp, i)) };
      progress.set(key, { source: 'played', tested });
      if (isAsPlanned && isCacheable) cache.keep(key, tested);
    }
    const soFar = write([lineUp]);
    // Print this line-up's grid now, unless it is the only one: the final result shows the grid of a single line-up.
    if (planned.length > 1 && !stop.aborted) say(gridText([soFar.lineUps[i]!]));
  }
  cache.prune();
  const missing = [...start.todo].filter((key) => !progress.has(key));
  for (const key of missing) {
    const reason = refusals.get(key);
    if (reason !== undefined) progress.set(key, { source: 'not startable', tested: null, reason });
    else if (timeIsUp.aborted || !(tried.has(key) || interrupted.aborted))
      progress.set(key, { source: 'left out', tested: null });
  }
  return write(planned);

  /**
   * The cells that fit into the remaining budget. Recorded durations come from another machine, so they are scaled by
   * the pace so far.
   */
  function fittingNow(budgetSeconds: number): ReadonlySet<string> {
    const elapsed = (Date.now() - startedMs) / 1000;
    const expected = [...tried].reduce((sum, [key, seconds]) => (refusals.has(key) ? sum : sum + seconds), 0);
    const pace = expected === 0 ? 1 : elapsed / expected;
    const todo = new Set([...start.todo].filter((key) => !tried.has(key)));
    return cellsFittingTimeLeft(planned, progress, { todo, seconds: (budgetSeconds - elapsed) / pace });
  }

  /** Writes the matrix as known so far, and the reports and evidence of the `finished` line-ups. */
  function write(finished: readonly PlannedLineUp[]): Matrix {
    const reports = planned.map((lineUp, i) =>
      lineUpRunReport(lineUp, progress, {
        run: `${run}/${folderOf(lineUp, i)}`,
        seed,
        feature: compatibilityTableFor(lineUp).feature,
        knownFailing: options.knownFailing,
      }),
    );
    const referenceOf = (lineUp: PlannedLineUp) =>
      reports.find((_, i) => planned[i] === findReferenceLineUp(planned, lineUp));
    for (const lineUp of finished) {
      const i = planned.indexOf(lineUp);
      const lineUpFolder = path.join(folder, folderOf(lineUp, i));
      for (const { key } of lineUp.work) copyEvidence(progress.get(key)?.tested ?? null, lineUpFolder);
      writeLineUpReport(reports[i]!, referenceOf(lineUp), lineUpFolder);
    }
    const filled = withOutcome({
      schema: matrixSchema,
      run,
      seed,
      judge: options.suiteHash,
      startedMs,
      durationMs: Date.now() - startedMs,
      shard,
      budget: budget === null ? null : { seconds: budget, uncovered: uncoveredFacets(progress, planned) },
      lineUps: planned.map((lineUp, i) =>
        buildMatrixLineUp(lineUp, progress, reports[i]!, referenceOf(lineUp), folderOf(lineUp, i)),
      ),
    });
    writeMatrix(filled, folder);
    return filled;
  }

  function announce({ work }: PlannedLineUp, todo: PlannedLineUp['work']): string {
    const seconds = Math.ceil(todo.reduce((sum, item) => sum + item.seconds, 0));
    const known = work.filter(({ key }) => progress.get(key)?.source === 'cache');
    const shared = work.filter(({ key }) => progress.get(key)?.source === 'played');
    const parts = [
      todo.length === 0 ? '' : `${todo.length} to run, about ${seconds} s`,
      known.length === 0 ? '' : `${known.length} from the cache`,
      shared.length === 0 ? '' : `${shared.length} as above`,
    ];
    return parts.filter((part) => part !== '').join('; ') || 'nothing to run';
  }
}

/**
 * Returns a line with the number of cells to run and their expected duration. A cell that several line-ups share counts
 * once, because it runs only once.
 */
function totalText(planned: readonly PlannedLineUp[], todo: ReadonlySet<string>): string {
  const cells = planned.flatMap(({ work }) => work).filter(({ key }) => todo.has(key));
  const secondsByKey = new Map(cells.map(({ key, seconds }) => [key, seconds]));
  const seconds = [...secondsByKey.values()].reduce((sum, cellSeconds) => sum + cellSeconds, 0);
  return `In all: ${countWithNoun(secondsByKey.size, 'combination')} to run, about ${durationText(seconds * 1000)}.`;
}

function folderOf({ name }: PlannedLineUp, index: number): string {
  return `${index + 1}-${name.replaceAll(/[^\w.]+/g, '-').slice(0, 120)}`;
}
