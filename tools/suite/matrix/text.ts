import { styleText } from 'node:util';
import { secondsText } from '../../base/text/units.ts';
import { type CompatibilityTable, outcomeWords } from '../report/compatibility.ts';
import type { Verdict } from '../report/types.ts';
import { verdictWords } from '../report/verdicts.ts';
import type { Matrix, MatrixCell, MatrixLineUp } from './result.ts';
import { allCells, countsOf, matrixSummary, titleOf, untestedText } from './summary.ts';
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
/** The most lines about skipped cells. `matrix.json` has all of them. */
const leftOutMax = 12;

type NumberedLineUp = MatrixLineUp & { readonly number: number };

export function renderText(matrix: Matrix, table: CompatibilityTable): string {
  const numbers = tableLines(
    matrix.lineUps.map((lineUp, i) => [String(i + 1), titleOf(lineUp)]),
    { isRight: (column) => column === 0, minWidths: [4] },
  );
  return [
    matrixSummary(matrix),
    ...renderDiffering(matrix, table),
    ...renderTables(matrix, table),
    '',
    ...numbers,
    '',
    legend,
    ...renderLeftOut(matrix),
    '',
    `Combinations: ${countsOf(matrix)}; ${secondsText(matrix.durationMs)}`,
  ].join('\n');
}

/** A table for each client: side by side they would be wider than a terminal. */
function renderTables({ lineUps }: Matrix, table: CompatibilityTable): string[] {
  const numbered = lineUps.map((lineUp, i) => ({ ...lineUp, number: i + 1 }));
  const byClient = Map.groupBy(numbered, ({ client }) => client);
  return [...byClient].flatMap(([client, own]) =>
    ['', ...(client === null ? [] : [`With client ${client}`])].concat(renderRows(own, table)),
  );
}

function renderRows(lineUps: readonly NumberedLineUp[], { nameservers, brokers }: CompatibilityTable): string[] {
  const rowsOf = (broker: string) =>
    Object.entries(nameservers).map(([column, text]) => {
      const cells = lineUps.map(({ cells }) => cells.find((c) => c.broker === broker && c.nameservers === column)!);
      return [`  ${text}`, outcomeWords(cells[0]?.documented ?? '')].concat(cells.map(signOf));
    });
  const heading = ['', 'documented', ...lineUps.map(({ number }) => String(number))];
  const [head, ...lines] = tableLines([heading, ...Object.keys(brokers).flatMap(rowsOf)], {
    isRight: (column) => column >= 2,
    minWidths: [0, 19, ...lineUps.map(() => 2)],
  });
  const rowsEach = Object.keys(nameservers).length;
  return [head!, ...Object.values(brokers).flatMap((name) => [name].concat(lines.splice(0, rowsEach)))];
}

/** Coloured on a terminal only. */
function signOf({ verdict }: MatrixCell): string {
  return verdict === null ? notTested : styleText(colours[verdict], signs[verdict], { stream: process.stdout });
}

function renderDiffering(matrix: Matrix, { nameservers, brokers }: CompatibilityTable): string[] {
  const differing = allCells(matrix).filter(({ cell }) => cell.verdict !== null && cell.verdict !== 'pass');
  return differing.map(({ lineUp, cell }) => {
    const { verdict, broker, documented, observed, reason, evidence } = cell;
    const seen = observed === null ? 'no result' : outcomeWords(observed);
    return [
      '',
      `${verdictWords[verdict!].toUpperCase()}  ${brokers[broker]} with ${nameservers[cell.nameservers]} (${titleOf(lineUp)})`,
      `  documented: ${outcomeWords(documented)}; seen: ${seen}`,
      ...(reason === null ? [] : [`  ${reason}`]),
      `  details: ${evidence}`,
    ].join('\n');
  });
}

function renderLeftOut(matrix: Matrix): string[] {
  const out = allCells(matrix).filter(({ cell }) => cell.source === 'left out');
  if (out.length === 0) return [];
  const lines = [...Map.groupBy(out, ({ lineUp }) => lineUp)].map(
    ([lineUp, cells]) => `  ${titleOf(lineUp)}: ${cells.map(({ cell }) => cell.requirement).join(' ')}`,
  );
  const more = lines.length - leftOutMax;
  return [
    '',
    `Skipped, because ${matrix.budget?.seconds} s were not enough (run the same command to resume):`,
    ...lines.slice(0, leftOutMax),
    ...(more > 0 ? [`  and ${more} more version pairs, in matrix.json`] : []),
    untestedText(matrix, leftOutMax),
  ];
}
