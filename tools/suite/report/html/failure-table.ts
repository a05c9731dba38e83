import { escape } from '../../../base/text/html.ts';
import type { RunReport, TableView } from '../types.ts';
import { scenarioAnchor } from './text.ts';

/** The table of a run with `--cluster` or `--program`. Each row links to its scenario. */
export function renderFailureTable({ heading, rows, remarks, notes }: TableView, { scenarios }: RunReport): string {
  const cellsOf = ([name = '', ...cells]: readonly string[]) => {
    const scenario = scenarios.find((one) => one.name === name);
    const title = scenario === undefined ? escape(name) : `<a href="#${scenarioAnchor(scenario)}">${escape(name)}</a>`;
    return `<tr><th scope="row">${title}</th>${cells.map((cell) => `<td>${escape(cell)}</td>`).join('')}</tr>`;
  };
  const listOf = (tag: string, items: readonly string[]) =>
    items.length === 0 ? '' : `<${tag}>${items.map((item) => `<li>${escape(item)}</li>`).join('')}</${tag}>`;
  const head = heading.map((cell) => `<th scope="col">${escape(cell)}</th>`).join('');
  return `<section aria-labelledby="failures"><h2 id="failures">Failures</h2><div class="scroll" tabindex="0"><table><thead><tr>${head}</tr></thead><tbody>${rows.map(cellsOf).join('')}</tbody></table></div>${listOf('ol', remarks)}${listOf('ul', notes)}</section>`;
}
