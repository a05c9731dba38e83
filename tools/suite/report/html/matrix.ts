import {
  type DocumentedCell,
  observeCell,
  cellOutcomeText,
  testedRows,
  readCompatibilityTable,
} from '../compatibility.ts';
import { reportTitle } from '../text/report-name.ts';
import type { RunReport } from '../types.ts';
import { scenarioLink, badge } from './text.ts';
import { type Html, html, noHtml } from '../../../base/text/html.ts';

export function renderMatrix(report: RunReport, others: readonly RunReport[]): Html {
  const table = readCompatibilityTable();
  const tested = testedRows(table, report);
  if (tested.length === 0) return noHtml;
  const columns = Object.entries(table.nameservers).filter(([nameservers]) =>
    tested.some(({ cells }) => cells.some((cell) => cell.nameservers === nameservers)),
  );
  const rows = tested.map(({ name, cells }) => {
    const found = columns.map(([nameservers, column]) => {
      const cell = cells.find((cell) => cell.nameservers === nameservers);
      const text = cell === undefined ? html`<small>not tested</small>` : renderCell(cell, report, others);
      return html`<td data-h="${column}">${text}</td>`;
    });
    return html`<tr><th scope="row">${name}</th>${found}</tr>`;
  });
  const head = columns.map(([, name]) => html`<th scope="col">${name}</th>`);
  return html`<section aria-labelledby="compatibility"><h2 id="compatibility">Which brokers work with which NameServers</h2><p>“Passed” means that the behaviour matches the documentation.</p><table class="mx"><thead><tr><td></td>${head}</tr></thead><tbody>${rows}</tbody></table></section>
`;
}

function renderCell(cell: DocumentedCell, report: RunReport, others: readonly RunReport[]): Html {
  const { documented, observed, verdict } = observeCell(cell, report);
  const scenario = report.scenarios.find(({ requirements }) => requirements.includes(cell.requirement))!;
  const seen = html`${scenarioLink(scenario, cellOutcomeText(observed ?? 'no result'))} ${badge(verdict)}`;
  const beside = others.flatMap((other) => {
    const found = observeCell(cell, other);
    if (found.verdict === null) return [];
    const sign = found.verdict === 'pass' ? '' : html` ${badge(found.verdict)}`;
    return [html`<dt>${reportTitle(other)}</dt><dd>${cellOutcomeText(found.observed ?? 'no result')}${sign}</dd>`];
  });
  const expected = observed === documented ? '' : html`<dt>documented</dt><dd>${cellOutcomeText(documented)}</dd>`;
  const rest = html`${expected}${beside}`;
  return html`<div${observed === documented ? '' : html` class="differs"`}>${seen}</div>${rest.isEmpty ? '' : html`<dl>${rest}</dl>`}`;
}
