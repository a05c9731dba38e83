// Lays out the table of a run with `--cluster` or `--program`.
import { markdownTable } from '../../base/text/table.ts';
import { markdownText } from '../report/text/markdown.ts';
import type { FailureTableView } from '../report/types.ts';

export function renderMarkdown({ title, summary, heading, rows, clients, remarks, notes }: FailureTableView): string {
  const parts = [
    [`# ${markdownText(title)}`],
    summary.map((line) => `- ${markdownText(line)}`),
    ...[{ heading, rows }, ...(clients ? [clients] : [])].map((grid) =>
      markdownTable(
        grid.heading,
        grid.rows.map((row) => row.map(markdownText)),
      ),
    ),
    remarks.map((text, i) => `${i + 1}. ${markdownText(text)}`),
    notes.map((note) => `- ${markdownText(note)}`),
  ];
  return `${parts.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')}\n`;
}

/**
 * Numbers the distinct remarks like footnotes, and appends to each row the numbers of its remarks.
 * @param first remarks that get the lowest numbers
 */
export function withNumberedRemarks(
  rows: readonly { readonly cells: readonly string[]; readonly remarks: readonly string[] }[],
  first: readonly string[] = [],
): Pick<FailureTableView, 'rows' | 'remarks'> {
  const remarks = [...new Set([...first, ...rows.flatMap((row) => row.remarks)])];
  const numbers = (rowRemarks: readonly string[]) =>
    rowRemarks.map((text) => remarks.indexOf(text) + 1).sort((a, b) => a - b);
  return { rows: rows.map((row) => row.cells.concat(numbers(row.remarks).join(', '))), remarks };
}
