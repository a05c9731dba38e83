import { type CompatibilityTable, outcomeWords } from '../report/compatibility.ts';
import { reportStyle } from '../report/html/style.ts';
import { badge, factsList } from '../report/html/text.ts';
import { durationText } from '../../base/text/units.ts';
import { escape } from '../../base/text/html.ts';
import type { Matrix, MatrixCell, MatrixLineUp } from './result.ts';
import { allCells, countsOf, overallOf, matrixSummary, sourceWords, titleOf, untestedText } from './summary.ts';

/** Renders `matrix.html`, a self-contained page without scripts. Its links to the evidence are relative. */
export function renderMatrixHtml(matrix: Matrix, table: CompatibilityTable): string {
  const title = `${matrixSummary(matrix)} Compatibility matrix, Switchlab`;
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'"><title>${escape(title)}</title><style>${reportStyle}</style></head><body>
<a class="skip" href="#line-ups">Skip to the tables</a>
<main><header class="top ${overallOf(matrix)}"><h1>Compatibility matrix</h1><p class="verdict">${escape(matrixSummary(matrix))}</p>${renderFacts(matrix)}</header>
${renderDiffering(matrix, table)}${renderLeftOut(matrix)}
<section aria-labelledby="line-ups"><h2 id="line-ups">Version pairs</h2><p>“Passed” means that the behaviour matches the documentation.</p>${matrix.lineUps.map((lineUp) => renderLineUp(lineUp, table)).join('\n')}</section></main></body></html>
`;
}

function renderFacts(matrix: Matrix): string {
  const { run, seed, startedMs, durationMs, shard, budget } = matrix;
  const facts: [string, string][] = [
    ['combinations', countsOf(matrix)],
    ['seed', String(seed)],
    ['started', `${new Date(startedMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`],
    ['took', durationText(durationMs)],
    ...(shard === null ? [] : [['shard', `${shard.index} of ${shard.of}`] as [string, string]]),
    ...(budget === null ? [] : [['time limit', durationText(budget.seconds * 1000)] as [string, string]]),
    ['run', run],
  ];
  return factsList(facts);
}

function renderDiffering(matrix: Matrix, { brokers, nameservers }: CompatibilityTable): string {
  const differing = allCells(matrix).filter(({ cell }) => cell.verdict !== null && cell.verdict !== 'pass');
  if (differing.length === 0) return '';
  const rows = differing.map(
    ({ lineUp, cell }) =>
      `<tr><td>${badge(cell.verdict)}</td><td>${link(cell, `${brokers[cell.broker]} with ${nameservers[cell.nameservers]}`)}</td><td>${escape(titleOf(lineUp))}</td><td>${escape(cell.reason ?? '')}</td></tr>`,
  );
  return `<section aria-labelledby="attention"><h2 id="attention">Not as documented, or inconclusive</h2><table class="rq"><thead><tr><th scope="col">result</th><th scope="col">combination</th><th scope="col">versions</th><th scope="col">reason</th></tr></thead><tbody>${rows.join('')}</tbody></table></section>`;
}

function renderLeftOut(matrix: Matrix): string {
  const out = allCells(matrix).filter(({ cell }) => cell.source === 'left out');
  if (out.length === 0) return '';
  const items = [...Map.groupBy(out, ({ lineUp }) => lineUp)].map(
    ([lineUp, cells]) => `<li>${escape(titleOf(lineUp))}: ${cells.map(({ cell }) => cell.requirement).join(' ')}</li>`,
  );
  return `<section aria-labelledby="left-out"><h2 id="left-out">Skipped for lack of time</h2><ul>${items.join('')}</ul><p>${escape(untestedText(matrix))}</p></section>`;
}

function renderLineUp(lineUp: MatrixLineUp, table: CompatibilityTable): string {
  const { cells, versions, profile, folder } = lineUp;
  const columns = Object.entries(table.nameservers);
  const rows = Object.entries(table.brokers).map(([broker, text]) => {
    const found = columns.map(([nameservers, column]) => {
      const cell = cells.find((one) => one.broker === broker && one.nameservers === nameservers)!;
      return `<td data-h="${escape(column)}">${renderCell(cell)}</td>`;
    });
    return `<tr><th scope="row">${escape(text)}</th>${found.join('')}</tr>`;
  });
  const head = columns.map(([, column]) => `<th scope="col">${escape(column)}</th>`).join('');
  const isTested = cells.some(({ verdict }) => verdict !== null);
  const whole = isTested ? ` <a href="${escape(folder)}/report.html">full report</a>` : '';
  return `<h3>${escape(titleOf(lineUp))}${whole}</h3><p class="rule">${escape(Object.values(versions).join(', '))}; profile ${escape(profile)}</p><table class="mx"><thead><tr><td></td>${head}</tr></thead><tbody>${rows.join('')}</tbody></table>`;
}

function renderCell(cell: MatrixCell): string {
  const { documented, reference, observed, source, verdict, recoveryMs } = cell;
  if (verdict === null) return `<small>${sourceWords[source]}</small>`;
  const isAsDocumented = observed === documented;
  const facts = [
    ...(isAsDocumented ? [] : [['documented', outcomeWords(documented)]]),
    ...(reference === null || reference === observed ? [] : [['Switchlab’s own server', outcomeWords(reference)]]),
    ...(recoveryMs === null ? [] : [['client interrupted for', durationText(recoveryMs)]]),
  ];
  const rest = facts.map(([name, value]) => `<dt>${escape(name!)}</dt><dd>${escape(value!)}</dd>`).join('');
  const seen = link(cell, outcomeWords(observed ?? 'no result'));
  const cached = source === 'cache' ? ` <small>${sourceWords.cache}</small>` : '';
  return `<div${isAsDocumented ? '' : ' class="differs"'}>${seen} ${badge(verdict)}${cached}</div>${rest === '' ? '' : `<dl>${rest}</dl>`}`;
}

function link({ evidence }: MatrixCell, text: string): string {
  return evidence === null ? escape(text) : `<a href="${escape(evidence)}">${escape(text)}</a>`;
}
