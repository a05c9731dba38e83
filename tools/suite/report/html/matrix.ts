import {
  type DocumentedCell,
  observeCell,
  outcomeWords,
  testedRows,
  readCompatibilityTable,
} from '../compatibility.ts';
import { reportTitle } from '../text/report-name.ts';
import type { RunReport } from '../types.ts';
import { scenarioAnchor, badge } from './text.ts';
import { escape } from '../../../base/text/html.ts';

export function renderMatrix(report: RunReport, others: readonly RunReport[]): string {
  const table = readCompatibilityTable();
  const tested = testedRows(table, report);
  if (tested.length === 0) return '';
  const columns = Object.entries(table.nameservers).filter(([nameservers]) =>
    tested.some(({ cells }) => cells.some((cell) => cell.nameservers === nameservers)),
  );
  const rows = tested.map(({ name, cells }) => {
    const found = columns.map(([nameservers, column]) => {
      const cell = cells.find((one) => one.nameservers === nameservers);
      const text = cell === undefined ? '<small>not tested</small>' : renderCell(cell, report, others);
      return `<td data-h="${escape(column)}">${text}</td>`;
    });
    return `<tr><th scope="row">${escape(name)}</th>${found.join('')}</tr>`;
  });
  const head = columns.map(([, name]) => `<th scope="col">${escape(name)}</th>`).join('');
  return `<section aria-labelledby="compatibility"><h2 id="compatibility">Which brokers work with which NameServers</h2><p>“Passed” means that the behaviour matches the documentation.</p><table class="mx"><thead><tr><td></td>${head}</tr></thead><tbody>${rows.join('')}</tbody></table></section>
`;
}

function renderCell(cell: DocumentedCell, own: RunReport, others: readonly RunReport[]): string {
  const { documented, observed, verdict } = observeCell(cell, own);
  const scenario = own.scenarios.find(({ requirements }) => requirements.includes(cell.requirement))!;
  const seen = `<a href="#${scenarioAnchor(scenario)}">${escape(outcomeWords(observed ?? 'no result'))}</a> ${badge(verdict)}`;
  const beside = others.flatMap((other) => {
    const found = observeCell(cell, other);
    if (found.verdict === null) return [];
    const sign = found.verdict === 'pass' ? '' : ` ${badge(found.verdict)}`;
    return [
      `<dt>${escape(reportTitle(other))}</dt><dd>${escape(outcomeWords(found.observed ?? 'no result'))}${sign}</dd>`,
    ];
  });
  const expected = observed === documented ? '' : `<dt>documented</dt><dd>${escape(outcomeWords(documented))}</dd>`;
  const rest = `${expected}${beside.join('')}`;
  return `<div${observed === documented ? '' : ' class="differs"'}>${seen}</div>${rest === '' ? '' : `<dl>${rest}</dl>`}`;
}
