// The layout that the page and the terminal share: a column for each line-up, and a row for each combination of
// servers.
import { cellOutcomeText } from '../report/compatibility.ts';
import { targetDisplayNames } from '../report/text/report-name.ts';
import { compatibilityTableFor } from './line-up.ts';
import { allCells, type MatrixCell, type MatrixLineUp } from './result.ts';

export interface GridSection {
  readonly brokers: string;
  readonly rows: readonly GridRow[];
}

interface GridRow {
  readonly nameservers: string;
  readonly documented: string;
  /** One cell for each line-up. It is undefined if the line-up runs a different compatibility table. */
  readonly cells: readonly (MatrixCell | undefined)[];
}

export function matrixGridSections(lineUps: readonly MatrixLineUp[]): GridSection[] {
  return [...new Set(lineUps.map(compatibilityTableFor))].flatMap((table) =>
    Object.entries(table.brokers).map(([broker, brokers]) => ({
      brokers,
      rows: Object.entries(table.nameservers).map(([key, nameservers]) => {
        const cells = lineUps.map((lineUp) =>
          lineUp.cells.find((cell) => cell.broker === broker && cell.nameservers === key),
        );
        return { nameservers, documented: cells.find((cell) => cell !== undefined)!.documented, cells };
      }),
    })),
  );
}

/** The lines of a column's heading, such as `5.3.3 → 5.5.1` and `client go`. */
export function columnHeadingLines({ target, guest, roles, client, titles }: MatrixLineUp): string[] {
  const oldToNew = (list: string) =>
    targetDisplayNames(list, titles)
      .map((name) => name.replace(/^apache:/, ''))
      .toReversed()
      .join(' → ');
  return [
    oldToNew(guest === undefined ? target : `${target},${guest}`),
    ...Object.entries(roles).map(([role, list]) => `${role}s: ${oldToNew(list)}`),
    ...(client === null ? [] : [`client ${client}`]),
  ];
}

/** Returns the cells that have a result other than a pass, each with a description of its servers. */
export function cellsNotPassed(
  lineUps: readonly MatrixLineUp[],
): { readonly lineUp: MatrixLineUp; readonly cell: MatrixCell; readonly servers: string }[] {
  return allCells({ lineUps })
    .filter(({ cell }) => cell.verdict !== null && cell.verdict !== 'pass')
    .map(({ lineUp, cell }) => {
      const { brokers, nameservers } = compatibilityTableFor(lineUp);
      return { lineUp, cell, servers: `${brokers[cell.broker]} with ${nameservers[cell.nameservers]}` };
    });
}

export function observedText({ observed, didNotStart }: MatrixCell): string {
  return didNotStart ? 'the servers did not start' : cellOutcomeText(observed ?? 'no result');
}
