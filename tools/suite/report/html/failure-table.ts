import { type Html, html } from '../../../base/text/html.ts';
import type { RunReport, FailureTableView } from '../types.ts';
import { listItems, scenarioLink, scrollingTable, tableCells } from './text.ts';

/** The table of a run with `--cluster` or `--program`. Each row links to its scenario. */
export function renderFailureTable(
  { heading, rows, clients, remarks, notes }: FailureTableView,
  { scenarios }: RunReport,
): Html {
  const renderRow = ([name = '', ...cells]: readonly string[]) => {
    const scenario = scenarios.find((result) => result.name === name);
    const title = scenario === undefined ? name : scenarioLink(scenario, name);
    return html`<tr><th scope="row">${title}</th>${tableCells(cells)}</tr>`;
  };
  const grids = [{ heading, rows }, ...(clients ? [clients] : [])];
  const tables = grids.map((grid) => scrollingTable(grid.heading, grid.rows.map(renderRow)));
  const numbered = remarks.length > 0 && html`<ol>${listItems(remarks)}</ol>`;
  const listed = notes.length > 0 && html`<ul>${listItems(notes)}</ul>`;
  return html`<section aria-labelledby="failures"><h2 id="failures">Failures</h2>${tables}${numbered}${listed}</section>`;
}
