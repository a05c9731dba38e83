import stringWidth from 'string-width';

type Rows = readonly (readonly string[])[];

interface TableOptions {
  readonly isRight?: (column: number) => boolean;
  readonly indent?: string;
  /** Minimum widths by column, which keep rows aligned if they are printed one at a time. */
  readonly minWidths?: readonly number[];
}

/**
 * Returns the lines of a table for the terminal. Columns are two spaces apart, and a heading is an ordinary first row.
 * Colour codes do not count towards a cell's width.
 */
export function tableLines(
  rows: Rows,
  { isRight = () => false, indent = '', minWidths = [] }: TableOptions = {},
): string[] {
  const widths = [...minWidths];
  for (const row of rows)
    row.forEach((cell, column) => (widths[column] = Math.max(widths[column] ?? 0, stringWidth(cell))));
  const padded = (cell: string, column: number) => {
    const padding = ' '.repeat(widths[column]! - stringWidth(cell));
    return isRight(column) ? padding + cell : cell + padding;
  };
  return rows.map((row) => `${indent}${row.map(padded).join('  ')}`.trimEnd());
}

/**
 * Returns the lines of a Markdown table. The cells must already be Markdown, so the caller has to escape any text from
 * users.
 */
export function markdownTable(heading: readonly string[], rows: Rows): string[] {
  const line = (cells: readonly string[]) => `|${cells.map((cell) => (cell === '' ? ' ' : ` ${cell} `)).join('|')}|`;
  return [line(heading), `|${'---|'.repeat(heading.length)}`, ...rows.map(line)];
}
