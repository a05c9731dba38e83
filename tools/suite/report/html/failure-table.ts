import { escape } from '../../../base/text/html.ts';
import type { RunReport, TableView } from '../types.ts';
import { scenarioAnchor } from './text.ts';

/** The table of a run with `--cluster` or `--program`. Each row links to its scenario. */
export function renderFailureTable(
  { heading, rows, clients, remarks, notes }: TableView,
  { scenarios }: RunReport,
): string {
  const cellsOf = ([name = '', ...cells]: readonly string[]) => {
    const scenario = scenarios.find((one) => one.name === name);
    const title = scenario === undefined ? escape(name) : `<a href="#${scenarioAnchor(scenario)}">${escape(name)}</a>`;
    return `<tr><th scope="row">${title}</th>${cells.map((cell) => `<td>${escape(cell)}</td>`).join('')}</tr>`;
  };
  const listOf = (tag: string, items: readonly string[]) =>
    items.length === 0 ? '' : `<${tag}>${items.map((item) => `<li>${escape(item)}</li>`).join('')}</${tag}>`;
  const tables = [{ heading, rows }, ...(clients ? [clients] : [])].map((grid) => {
    const head = grid.heading.map((cell) => `<th scope="col">${escape(cell)}</th>`).join('');
    return `<div class="scroll" tabindex="0"><table><thead><tr>${head}</tr></thead><tbody>${grid.rows.map(cellsOf).join('')}</tbody></table></div>`;
  });
  return `<section aria-labelledby="failures"><h2 id="failures">Failures</h2>${tables.join('')}${listOf('ol', remarks)}${listOf('ul', notes)}</section>`;
}
