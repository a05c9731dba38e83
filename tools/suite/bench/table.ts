import { tableLines } from '../../base/text/table.ts';

export function formatBenchTable(heading: readonly string[], rows: readonly (readonly string[])[]): string {
  return tableLines([heading, ...rows], { isRight: (column) => column > 0 }).join('\n');
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? Number.NaN)) / 2;
}

export function medianMinMaxRow(what: string, ms: readonly number[]): string[] {
  return [what, ...[median(ms), Math.min(...ms), Math.max(...ms)].map((value) => value.toFixed(0))];
}
