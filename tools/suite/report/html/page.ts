import { createHash } from 'node:crypto';
import { readEvidence } from '../evidence.ts';
import { reportTitle } from '../text/report-name.ts';
import { coversGuide } from '../statements/of-run.ts';
import { type RunReport, type ScenarioResult, verdicts } from '../types.ts';
import { runHeadline } from '../statements/summary.ts';
import { type FailureViews, issuesLinkedFromViews, renderFailureViews } from './failure-views.ts';
import { renderKnownCauses } from './known-causes.ts';
import { logScript } from './log-script.ts';
import { failureStyle } from './failure-style.ts';
import { renderProblemSections } from './attention.ts';
import { renderFailureTable } from './failure-table.ts';
import { renderMatrix } from './matrix.ts';
import { renderNarratives } from './narratives.ts';
import { renderRecoveries } from './recovery.ts';
import { renderStatements } from './statements.ts';
import { renderScenario } from './scenario.ts';
import { reportScript } from './script.ts';
import { reportStyle } from './style.ts';
import { badge } from './text.ts';
import { type Html, html, trustedHtml } from '../../../base/text/html.ts';
import { timelineLegend } from './timeline.ts';
import { renderVerdict } from './verdict.ts';

const script = logScript + reportScript;

/**
 * Renders `report.html`, a self-contained page with relative links to the evidence.
 * @param others earlier runs of other targets, for comparison in the compatibility table
 * @param runFolder the folder with the scenarios' evidence
 */
export function renderHtml(report: RunReport, others: readonly RunReport[], runFolder: string): string {
  const hash = createHash('sha256').update(script).digest('base64');
  // The content security policy allows no external resources, and no script except the page's own.
  const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-${hash}'`;
  const title = `${report.table?.summary[0] ?? runHeadline(report)} ${reportTitle(report)}, Switchlab`;
  const views = renderFailureViews(report, runFolder);
  const matrix = renderMatrix(report, others);
  const recoveries = renderRecoveries(report.scenarios);
  const statements = renderStatements(report);
  const links = [
    html`<a href="#verdict">Result</a>`,
    !matrix.isEmpty && html`<a href="#compatibility">Compatibility</a>`,
    !recoveries.isEmpty && html`<a href="#recovery">Recovery</a>`,
    !statements.isEmpty && html`<a href="#requirements">Statements</a>`,
    html`<a href="#scenarios">Scenarios</a>`,
  ];
  const overview = [
    renderVerdict(report),
    report.table !== undefined && renderFailureTable(report.table, report),
    renderNarratives(report, views, runFolder),
    renderProblemSections(report),
    coversGuide(report) ? [statements, matrix, recoveries] : [matrix, recoveries, statements],
  ];
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><meta http-equiv="Content-Security-Policy" content="${policy}"><title>${title}</title><style>${trustedHtml(reportStyle + failureStyle)}</style></head><body>
<a class="skip" href="#scenarios">Skip to the scenarios</a>
<nav aria-label="Parts of the report">${links}<button type="button" id="theme" hidden>Theme</button></nav>
<main id="verdict">${renderFind(report)}<div id="overview">${overview}</div>
<section aria-labelledby="scenarios"><h2 id="scenarios">Scenarios</h2>${timelineLegend}${renderScenarios(report, views, runFolder)}</section>${renderKnownCauses(issuesLinkedFromViews(views, runFolder))}</main>
<script>${trustedHtml(script)}</script></body></html>
`.toString();
}

function renderFind({ scenarios }: RunReport): Html {
  const present = verdicts.filter((verdict) => scenarios.some((scenario) => scenario.verdict === verdict));
  const boxes = present.map(
    (verdict) => html`<label><input type="checkbox" value="${verdict}" checked> ${badge(verdict)}</label>`,
  );
  return html`<form class="find" hidden><label>Find <input type="search" id="find" placeholder="name, CTL-… or file; press /"></label><fieldset><legend>Results shown</legend>${boxes}</fieldset><button type="button" id="open">Open shown</button><button type="button" id="close">Close all</button><small id="shown" role="status"></small></form>`;
}

function renderScenarios(report: RunReport, views: FailureViews, runFolder: string): Html[] {
  const render = (scenario: ScenarioResult) =>
    html`${renderScenario(report, scenario, readEvidence(runFolder, scenario), views.get(scenario))}\n`;
  const features = Map.groupBy(report.scenarios, ({ uri }) => uri);
  return Array.from(features, ([uri, scenarios]) => {
    const rules = Array.from(
      Map.groupBy(scenarios, ({ rule }) => rule),
      ([rule, members]) =>
        html`<div class="rules">${rule !== '' && html`<p class="rule">${rule}</p>`}${members.map(render)}</div>`,
    );
    return html`<section class="feature" style="--n:${scenarios.length}"><h3>${scenarios[0]!.feature} <small>${uri}</small></h3>${rules}</section>`;
  });
}
