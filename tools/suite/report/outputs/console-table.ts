import {
  type DocumentedCell,
  observeCell,
  cellOutcomeText,
  testedRows,
  readCompatibilityTable,
} from '../compatibility.ts';
import { reportTitle } from '../text/report-name.ts';
import type { RunReport } from '../types.ts';
import { verdictWords } from '../verdicts.ts';
import { tableLines } from '../../../base/text/table.ts';

/** Columns for other targets are shown only while they fit this width. The HTML report has all of them. */
const widthMax = 120;
const gap = 2;

interface Column {
  readonly head: string;
  readonly of: (cell: DocumentedCell) => string;
}

export function renderCompatibilityTable(reports: readonly [RunReport, ...RunReport[]]): string {
  const table = readCompatibilityTable();
  const [firstReport] = reports;
  const rows = testedRows(table, firstReport);
  if (rows.length === 0) return '';
  const cells = rows.flatMap((row) => row.cells);
  const widthOf = ({ head, of }: Column) => Math.max(head.length, ...cells.map((cell) => of(cell).length)) + gap;
  const label: Column = { head: '', of: ({ nameservers }) => `  ${table.nameservers[nameservers]}` };
  const documented: Column = {
    head: 'documented',
    of: (cell) => cellOutcomeText(observeCell(cell, firstReport).documented),
  };
  const seen = reports.map(
    (report): Column => ({ head: reportTitle(report), of: (cell) => observedText(observeCell(cell, report)) }),
  );
  let width = 0;
  const columns = [label, documented, ...seen].filter((column, i) => {
    width += widthOf(column);
    return i < 3 || width <= widthMax;
  });
  const [heading, ...lines] = tableLines([
    columns.map(({ head }) => head),
    ...cells.map((cell) => columns.map(({ of }) => of(cell))),
  ]);
  return [heading, ...rows.flatMap((row) => [row.name].concat(lines.splice(0, row.cells.length)))].join('\n');
}

function observedText({ observed, verdict }: ReturnType<typeof observeCell>): string {
  const seen = observed === null ? '-' : cellOutcomeText(observed);
  return verdict === null || verdict === 'pass' ? seen : `${seen} (${verdictWords[verdict]})`;
}
