import { reportTitle } from '../report/text/report-name.ts';
import type { Verdict } from '../report/types.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { cellParticipants } from './cell-targets.ts';
import { splitNamedAndComparisons, referenceLineUp } from './line-up.ts';
import { type Matrix, type MatrixCell, type MatrixLineUp, type CellSource, cellSources } from './result.ts';

export function allCells({
  lineUps,
}: Pick<Matrix, 'lineUps'>): { readonly lineUp: MatrixLineUp; readonly cell: MatrixCell }[] {
  return lineUps.flatMap((lineUp) => lineUp.cells.map((cell) => ({ lineUp, cell })));
}

/**
 * Returns the worst verdict of all cells. Cells that were not planned are ignored. The result is inconclusive if a
 * planned cell did not run, or if the time limit left out a whole release.
 */
export function overallMatrixVerdict(matrix: Matrix): Verdict {
  const cells = allCells(matrix).map(({ cell }) => cell);
  const has = (verdict: Verdict) => cells.some((cell) => cell.verdict === verdict);
  if (has('fail')) return 'fail';
  const isTested = cells.some(({ verdict }) => verdict !== null && verdict !== 'unsupported');
  const missed = cells.some(({ source }) => source === 'interrupted' || source === 'not startable');
  return has('inconclusive') || missed || !isTested || skippedTargets(matrix).length > 0 ? 'inconclusive' : 'pass';
}

/** The named targets without any result, whose cells were all left out for lack of time. */
function skippedTargets(matrix: Matrix): string[] {
  if (allCells(matrix).every(({ cell }) => cell.source !== 'left out')) return [];
  const targetsOf = (test: (cell: MatrixCell) => boolean) =>
    new Set(
      allCells(matrix)
        .filter(({ cell }) => test(cell))
        .flatMap(({ lineUp, cell }) => targetsIn(lineUp, cell)),
    );
  const covered = targetsOf(
    ({ source, verdict }) => source === 'other shard' || (verdict !== null && verdict !== 'unsupported'),
  );
  return [...targetsOf(({ source }) => source === 'left out').difference(covered)].filter(
    (target) => target !== referenceLineUp.target,
  );
}

/** Returns the targets that a cell starts. In a list of two targets, the new one comes first. */
function targetsIn({ target, guest, roles }: MatrixLineUp, cell: MatrixCell): string[] {
  return cellParticipants(cell, (role, release) =>
    release === 'guest' ? guest! : (roles[role] ?? target).split(',').at(release === 'old' ? -1 : 0)!,
  ).map((participant) => participant.target);
}

export function matrixExitCode(matrix: Matrix): number {
  const overall = overallMatrixVerdict(matrix);
  const refused = allCells(matrix).some(({ cell }) => cell.source === 'not startable');
  if (overall !== 'fail' && refused) return 3;
  return { pass: 0, deviates: 0, unsupported: 0, fail: 1, inconclusive: 2 }[overall];
}

/**
 * Returns the summary sentence for the releases that the user named. It mentions the comparisons with Switchlab's own
 * server only if they decide the exit code.
 */
export function matrixSummary(matrix: Matrix): string {
  const { named, comparisons } = splitNamedAndComparisons(matrix.lineUps);
  const namedMatrix = { ...matrix, lineUps: named };
  if (overallMatrixVerdict(namedMatrix) === overallMatrixVerdict(matrix)) return summaryOf(namedMatrix);
  return `${summaryOf(namedMatrix)} ${comparisonSummary({ ...matrix, lineUps: comparisons })}`;
}

export function comparisonSummary(comparisons: Matrix): string {
  return `With Switchlab’s own server: ${countsText(comparisons)}`;
}

function summaryOf(matrix: Matrix): string {
  const skipped = skippedTargets(matrix);
  if (skipped.length === 0 || overallMatrixVerdict(matrix) === 'fail') return countsText(matrix);
  const cells = allCells(matrix);
  const tested = cells.filter(({ cell }) => cell.verdict !== null).length;
  return `No result for ${skipped.join(', ')}: the time ran out after ${tested} of ${countWithNoun(cells.length, 'combination')}. Raise --budget.`;
}

/** Summarizes the cells' verdicts, for example `2 of 24 combinations do not behave as documented.` */
function countsText(matrix: Matrix): string {
  const cells = allCells(matrix).map(({ cell }) => cell);
  const count = (verdict: Verdict) => cells.filter((cell) => cell.verdict === verdict).length;
  const fail = count('fail');
  const open = count('inconclusive');
  const known = count('deviates');
  const unsupported = count('unsupported');
  const tested = cells.filter(({ verdict }) => verdict !== null).length - unsupported;
  const rest = cells.length - tested - unsupported;
  const more = rest === 0 ? '' : ` ${rest} more ${rest === 1 ? 'was' : 'were'} not tested.`;
  const of = countWithNoun(tested, 'combination');
  if (tested === 0) return 'No combination was tested.';
  if (fail > 0) return `${fail} of ${of} ${fail === 1 ? 'does' : 'do'} not behave as documented.${more}`;
  if (open > 0) return `No difference from the documentation, but ${open} of ${of} could not be completed.${more}`;
  const apart = known === 0 ? '' : `, apart from ${known} with a known issue`;
  const offline = cells.filter(({ verdict, observed }) => verdict === 'pass' && observed === 'not online').length;
  const meaning = offline === 0 ? '' : ` For ${offline}, that means that the brokers do not come online.`;
  return `${tested === 1 ? 'The combination behaves' : `All ${of} behave`} as documented${apart}.${meaning}${more}`;
}

/** The display title of a line-up: `Apache RocketMQ 5.3.3 and 4.9.7, client go`. */
export function lineUpTitle({
  roles,
  client,
  ...tested
}: Pick<MatrixLineUp, 'target' | 'guest' | 'roles' | 'client' | 'titles'>): string {
  return reportTitle({ ...tested, roles: client === null ? roles : { ...roles, client }, guest: tested.guest ?? null });
}

export const cellSourceLabels: Readonly<Record<CellSource, string>> = {
  played: 'tested now',
  cache: 'from an earlier run',
  'left out': 'skipped for lack of time',
  'other shard': 'in another shard',
  interrupted: 'not reached',
  'not startable': 'could not start',
};

export function cellSourceCountsText(matrix: Matrix): string {
  const cells = allCells(matrix);
  return cellSources
    .map((source) => [cells.filter(({ cell }) => cell.source === source).length, cellSourceLabels[source]] as const)
    .filter(([count]) => count > 0)
    .map(([count, text]) => `${count} ${text}`)
    .join(', ');
}

/**
 * Returns a sentence that lists the targets, and pairs of targets, that no tested cell covers. It applies to a run with
 * a time limit.
 */
export function untestedText({ budget }: Matrix): string {
  const uncovered = budget?.uncovered ?? [];
  if (uncovered.length === 0) return 'Every version was tested in each of its roles, and with every other one.';
  return `Not tested at all: ${uncovered.join('; ')}.`;
}
