import { reportTitle } from '../report/text/report-name.ts';
import type { Verdict } from '../report/types.ts';
import { counted } from '../../base/text/units.ts';
import { referenceLineUp } from './line-up.ts';
import { type Matrix, type MatrixCell, type MatrixLineUp, type CellSource, cellSources } from './result.ts';

export function allCells({ lineUps }: Matrix): { readonly lineUp: MatrixLineUp; readonly cell: MatrixCell }[] {
  return lineUps.flatMap((lineUp) => lineUp.cells.map((cell) => ({ lineUp, cell })));
}

/**
 * The worst verdict of all cells. Cells that were not planned are ignored, but planned cells that did not run make it
 * inconclusive, as does a release that the time limit left out.
 */
export function overallOf(matrix: Matrix): Verdict {
  const cells = allCells(matrix).map(({ cell }) => cell);
  const has = (verdict: Verdict) => cells.some((cell) => cell.verdict === verdict);
  if (has('fail')) return 'fail';
  const isTested = cells.some(({ verdict }) => verdict !== null && verdict !== 'unsupported');
  const missed = cells.some(({ source }) => source === 'interrupted' || source === 'not startable');
  return has('inconclusive') || missed || !isTested || skippedTargets(matrix).length > 0 ? 'inconclusive' : 'pass';
}

/** The named targets without any result, whose cells were all left out for lack of time. */
function skippedTargets(matrix: Matrix): string[] {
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

/** The targets that a cell starts. A line-up names the new target before the old one, and the table's keys name the old servers. */
function targetsIn({ target, roles }: MatrixLineUp, { broker, nameservers }: MatrixCell): string[] {
  const oneOf = (pair: string, isOld: boolean) => pair.split(',').at(isOld ? -1 : 0)!;
  return [
    oneOf(roles.broker ?? target, broker === 'old'),
    oneOf(target, nameservers.startsWith('old')),
    oneOf(target, nameservers === 'old'),
  ];
}

export function matrixExitCode(matrix: Matrix): number {
  const overall = overallOf(matrix);
  const refused = allCells(matrix).some(({ cell }) => cell.source === 'not startable');
  if (overall !== 'fail' && refused) return 3;
  return { pass: 0, deviates: 0, unsupported: 0, fail: 1, inconclusive: 2 }[overall];
}

/** The one-line result: `2 of 24 combinations do not work as documented.` */
export function matrixSummary(matrix: Matrix): string {
  const cells = allCells(matrix).map(({ cell }) => cell);
  const count = (verdict: Verdict) => cells.filter((cell) => cell.verdict === verdict).length;
  const [fail, open, known, unsupported] = [
    count('fail'),
    count('inconclusive'),
    count('deviates'),
    count('unsupported'),
  ];
  const tested = cells.filter(({ verdict }) => verdict !== null).length - unsupported;
  const rest = cells.length - tested - unsupported;
  const more = rest === 0 ? '' : ` ${rest} more ${rest === 1 ? 'was' : 'were'} not tested.`;
  const of = counted(tested, 'combination');
  if (tested === 0) return 'No combination was tested.';
  if (fail > 0) return `${fail} of ${of} ${fail === 1 ? 'does' : 'do'} not work as documented.${more}`;
  const skipped = skippedTargets(matrix);
  if (skipped.length > 0) return `No result for ${skipped.join(', ')}: the time ran out after ${of}. Raise --budget.`;
  if (open > 0) return `No difference from the documentation, but ${open} of ${of} could not be completed.${more}`;
  const apart = known === 0 ? '' : `, apart from ${counted(known, 'known issue')}`;
  return `${tested === 1 ? 'The combination works' : `All ${of} work`} as documented${apart}.${more}`;
}

/** The display title of a line-up: `Apache RocketMQ 5.3.3 and 4.9.7, client go`. */
export function titleOf({
  roles,
  client,
  ...tested
}: Pick<MatrixLineUp, 'target' | 'roles' | 'client' | 'titles'>): string {
  return reportTitle({ ...tested, roles: client === null ? roles : { ...roles, client }, guest: null });
}

export const sourceWords: Readonly<Record<CellSource, string>> = {
  played: 'tested now',
  cache: 'from an earlier run',
  'left out': 'skipped for lack of time',
  'other shard': 'in another shard',
  interrupted: 'not reached',
  'not startable': 'could not start',
};

export function countsOf(matrix: Matrix): string {
  const cells = allCells(matrix);
  return cellSources
    .map((source) => [cells.filter(({ cell }) => cell.source === source).length, sourceWords[source]] as const)
    .filter(([count]) => count > 0)
    .map(([count, text]) => `${count} ${text}`)
    .join(', ');
}

/**
 * For a run with a time limit: the targets and pairs of targets that no tested cell covers. @param most how many to
 * list by name
 */
export function untestedText({ budget }: Matrix, most = Number.POSITIVE_INFINITY): string {
  const uncovered = budget?.uncovered ?? [];
  if (uncovered.length === 0) return 'Every version was tested in each of its roles, and with every other one.';
  const more = uncovered.length > most ? ` and ${uncovered.length - most} more` : '';
  return `Not tested at all: ${uncovered.slice(0, most).join('; ')}${more}.`;
}
