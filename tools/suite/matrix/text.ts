import { styleText } from 'node:util';
import { secondsText } from '../../base/text/units.ts';
import { outcomeWords } from '../report/compatibility.ts';
import type { Verdict } from '../report/types.ts';
import { verdictWords } from '../report/verdicts.ts';
import type { Matrix, MatrixCell, MatrixLineUp } from './result.ts';
import { differingCells, gridOf, headingOf } from './grid.ts';
import { byPurpose } from './line-up.ts';
import { allCells, comparisonSummary, countsOf, matrixSummary, titleOf, untestedText } from './summary.ts';
import { tableLines } from '../../base/text/table.ts';

const signs: Readonly<Record<Verdict, string>> = {
  pass: '✓',
  deviates: '≈',
  fail: '✕',
  inconclusive: '?',
  unsupported: '–',
};
const colours = {
  pass: 'green',
  deviates: 'yellow',
  fail: 'red',
  inconclusive: 'yellow',
  unsupported: 'gray',
} as const;
const notTested = '·';
const legend =
  '✓ as documented   ≈ known issue   ✕ not as documented   ? inconclusive   – not supported   · not tested';
/** The most untested pairings that are named. `matrix.json` has all of them. */
const untestedMax = 4;
/** A wider grid gets numbers as headings. */
const widthMax = 120;

export function renderText(matrix: Matrix): string {
  const { named, comparisons } = byPurpose(matrix.lineUps);
  return [
    matrixSummary(matrix),
    '',
    ...renderGrid(named),
    '',
    legend,
    ...differingCells(named).map(renderDiffering),
    ...renderComparisons({ ...matrix, lineUps: comparisons }),
    ...renderLeftOut(matrix),
    '',
    `Combinations: ${countsOf(matrix)}; ${secondsText(matrix.durationMs)}`,
  ].join('\n');
}

function renderGrid(lineUps: readonly MatrixLineUp[]): string[] {
  const rows = gridOf(lineUps).flatMap(({ brokers, rows }) =>
    [[brokers]].concat(
      rows.map(({ nameservers, documented, cells }) =>
        [`  ${nameservers}`, outcomeWords(documented)].concat(cells.map(signOf)),
      ),
    ),
  );
  const headings = lineUps.map(headingOf);
  const head = Array.from({ length: Math.max(...headings.map(({ length }) => length)) }, (_, line) =>
    ['', line === 0 ? 'documented' : ''].concat(headings.map((heading) => heading[line] ?? '')),
  );
  const lines = tableLines([...head, ...rows]);
  if (lines.slice(0, head.length).every(({ length }) => length <= widthMax)) return lines;
  return [
    ...tableLines([['', 'documented', ...headings.map((_, i) => String(i + 1))], ...rows]),
    '',
    ...tableLines(headings.map((heading, i) => [String(i + 1), heading.join(', ')])),
  ];
}

/** Coloured on a terminal only. */
function signOf(cell: MatrixCell | undefined): string {
  if (cell === undefined) return '';
  const { verdict } = cell;
  return verdict === null ? notTested : styleText(colours[verdict], signs[verdict], { stream: process.stdout });
}

function renderDiffering({ lineUp, cell, servers }: ReturnType<typeof differingCells>[number]): string {
  const { verdict, documented, observed, reason, evidence } = cell;
  return [
    '',
    `${verdictWords[verdict!].toUpperCase()}  ${servers} (${titleOf(lineUp)})`,
    `  documented: ${outcomeWords(documented)}; seen: ${outcomeWords(observed ?? 'no result')}`,
    ...(reason === null ? [] : [`  ${reason}`]),
    `  details: ${evidence}`,
  ].join('\n');
}

/** One line, and the cells that affect the exit code. The page has the rest. */
function renderComparisons(comparisons: Matrix): string[] {
  if (comparisons.lineUps.length === 0) return [];
  const deciding = differingCells(comparisons.lineUps).filter(
    ({ cell }) => cell.verdict === 'fail' || cell.verdict === 'inconclusive',
  );
  return ['', comparisonSummary(comparisons), ...deciding.map(renderDiffering)];
}

function renderLeftOut(matrix: Matrix): string[] {
  if (allCells(matrix).every(({ cell }) => cell.source !== 'left out')) return [];
  return [
    '',
    `${matrix.budget?.seconds} s were not enough for all combinations. Run the same command to continue.`,
    untestedText(matrix, untestedMax),
  ];
}
