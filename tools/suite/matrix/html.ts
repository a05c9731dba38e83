import { cellOutcomeText } from '../report/compatibility.ts';
import { reportStyle } from '../report/html/style.ts';
import { badge, factsList } from '../report/html/text.ts';
import { durationText } from '../../base/text/units.ts';
import { type Html, html, joinedHtml, noHtml, trustedHtml } from '../../base/text/html.ts';
import { allEntries, type Matrix, type MatrixCell, type MatrixLineUp } from './result.ts';
import { cellsNotPassed, matrixGridSections, observedText, columnHeadingLines } from './grid.ts';
import { splitNamedAndComparisons } from './line-up.ts';
import {
  comparisonSummary,
  cellSourceCountsText,
  matrixSummary,
  cellSourceLabels,
  lineUpTitle,
  untestedText,
} from './summary.ts';
import { renderRollouts, rolloutLegend, rolloutStyle } from './rollout/html.ts';
import { untestedAreasOfMatrix } from './text.ts';
import { matrixVerdict } from './verdict.ts';

const gridStyle = `.top{margin:1rem 0}.top .verdict{margin-bottom:0}.mx{table-layout:auto}.mx thead td{width:auto}
.mx th[scope=row]{font-weight:400;background:none}.mx th[scope=rowgroup]{background:var(--dim-bg)}
@media(max-width:44rem){.mx th[scope=rowgroup]{display:block;margin-top:1rem}.mx td:empty{display:none}}`;

/** Renders `matrix.html`, a self-contained page without scripts. Its links to the evidence are relative. */
export function renderMatrixHtml(matrix: Matrix): string {
  const { named, comparisons } = splitNamedAndComparisons(matrix.lineUps);
  // An excused known issue must not look green.
  const hasIssue = allEntries({ lineUps: named }).some(({ verdict }) => verdict === 'deviates');
  const colors = { passed: hasIssue ? 'deviates' : 'pass', failed: 'fail', undecided: 'inconclusive' };
  const color = colors[matrixVerdict(matrix).outcome];
  const title = `${matrixSummary(matrix)} Compatibility matrix, Switchlab`;
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'"><title>${title}</title><style>${trustedHtml(reportStyle + gridStyle + rolloutStyle)}</style></head><body>
<main><header class="top ${color}"><h1>Compatibility matrix</h1><p class="verdict">${matrixSummary(matrix)}</p><p class="rest">Not tested: ${untestedAreasOfMatrix(matrix).join('; ')}.</p></header>
${renderGrid(named, 'The named releases')}<p class="legend">Columns are old → new. “Passed” means that the behaviour matches the documentation.</p>
${renderDiffering(named)}<h2>States of a rollout</h2>${rolloutLegend}${renderRollouts(named)}
${renderComparisons({ ...matrix, lineUps: comparisons })}${renderLeftOut(matrix)}
<h2>This run</h2>${renderFacts(matrix)}</main></body></html>
`.toString();
}

function renderFacts(matrix: Matrix): Html {
  const { run, seed, startedMs, durationMs, shard, budget, lineUps } = matrix;
  const distinct = (texts: readonly string[]) => [...new Set(texts)].join(', ');
  const facts: [string, string][] = [
    ['combinations', cellSourceCountsText(matrix)],
    ['seed', String(seed)],
    ['started', `${new Date(startedMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`],
    ['took', durationText(durationMs)],
    ...(shard === null ? [] : [['shard', `${shard.index} of ${shard.of}`] as [string, string]]),
    ...(budget === null ? [] : [['time limit', durationText(budget.seconds * 1000)] as [string, string]]),
    ['run', run],
    ['versions', distinct(lineUps.flatMap(({ versions }) => Object.values(versions)))],
    ['timings', distinct(lineUps.map(({ profile }) => profile))],
  ];
  return factsList(facts);
}

function renderDiffering(lineUps: readonly MatrixLineUp[]): Html {
  const rows = cellsNotPassed(lineUps).map(
    ({ lineUp, cell, servers }) =>
      html`<tr><td>${badge(cell.verdict)}</td><td>${link(cell, servers)}</td><td>${lineUpTitle(lineUp)}</td><td>${cell.reason ?? ''}</td></tr>`,
  );
  if (rows.length === 0) return noHtml;
  return html`<h2>Combinations that did not pass</h2><table class="rq"><thead><tr><th scope="col">result</th><th scope="col">combination</th><th scope="col">versions</th><th scope="col">reason</th></tr></thead><tbody>${rows}</tbody></table>`;
}

function renderComparisons(comparisons: Matrix): Html {
  const { lineUps } = comparisons;
  if (lineUps.length === 0) return noHtml;
  return html`<details class="fold"><summary>${comparisonSummary(comparisons)}</summary>${renderGrid(lineUps, 'the reference server')}${renderDiffering(lineUps)}${renderRollouts(lineUps)}</details>`;
}

function renderLeftOut(matrix: Matrix): Html {
  if (allEntries(matrix).every(({ source }) => source !== 'left out')) return noHtml;
  return html`<details class="fold"><summary>Skipped for lack of time</summary><p>${untestedText(matrix)}</p></details>`;
}

function renderGrid(lineUps: readonly MatrixLineUp[], label: string): Html {
  const headings = lineUps.map((lineUp) => columnHeadingLines(lineUp));
  const head = lineUps.map(({ cells, folder }, i) => {
    const text = joinedHtml(headings[i]!, html`<br>`);
    const isTested = cells.some(({ verdict }) => verdict !== null);
    return html`<th scope="col">${isTested ? html`<a href="${folder}/report.html">${text}</a>` : text}</th>`;
  });
  const sections = matrixGridSections(lineUps).map(({ brokers, rows }) => {
    const lines = rows.map(({ nameservers, cells }) => {
      const found = cells.map(
        (cell, i) => html`<td data-h="${headings[i]!.join(', ')}">${cell ? renderCell(cell) : ''}</td>`,
      );
      return html`<tr><th scope="row">${nameservers}</th>${found}</tr>`;
    });
    return html`<tbody><tr><th scope="rowgroup" colspan="${lineUps.length + 1}">${brokers}</th></tr>${lines}</tbody>`;
  });
  return html`<div class="scroll" role="region" tabindex="0" aria-label="${label}"><table class="mx"><thead><tr><td></td>${head}</tr></thead>${sections}</table></div>`;
}

function renderCell(cell: MatrixCell): Html {
  const { documented, reference, observed, source, verdict, recoveryMs } = cell;
  if (verdict === null) return html`<small>${cellSourceLabels[source]}</small>`;
  const isAsDocumented = observed === documented;
  const facts = [
    ...(isAsDocumented ? [] : [['documented', cellOutcomeText(documented)]]),
    ...(reference === null || reference === observed ? [] : [['the reference server', cellOutcomeText(reference)]]),
    ...(recoveryMs === null ? [] : [['client interrupted for', durationText(recoveryMs)]]),
  ];
  const rest = facts.map(([name, value]) => html`<dt>${name!}</dt><dd>${value!}</dd>`);
  const seen = link(cell, observedText(cell));
  const but = isAsDocumented && verdict !== 'pass' ? ', but another check did not pass' : '';
  const cached = source === 'cache' ? html` <small>${cellSourceLabels.cache}</small>` : '';
  return html`<div${isAsDocumented ? '' : html` class="differs"`}>${seen}${but} ${badge(verdict)}${cached}</div>${rest.length === 0 ? '' : html`<dl>${rest}</dl>`}`;
}

function link({ evidence }: MatrixCell, text: string): Html {
  return evidence === null ? html`${text}` : html`<a href="${evidence}">${text}</a>`;
}
