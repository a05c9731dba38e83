import { createHash } from 'node:crypto';
import { readEvidence } from '../evidence.ts';
import { reportTitle } from '../text/report-name.ts';
import { coversGuide } from '../statements/of-run.ts';
import { type RunReport, type ScenarioResult, verdicts } from '../types.ts';
import { runHeadline } from '../statements/summary.ts';
import type { ExcerptBudget } from './failure.ts';
import { renderAttention } from './attention.ts';
import { renderFailureTable } from './failure-table.ts';
import { renderMatrix } from './matrix.ts';
import { renderNarratives } from './narratives.ts';
import { renderRecoveries } from './recovery.ts';
import { renderStatements } from './statements.ts';
import { renderScenario } from './scenario.ts';
import { reportScript } from './script.ts';
import { reportStyle } from './style.ts';
import { badge } from './text.ts';
import { escape } from '../../../base/text/html.ts';
import { timelineKey } from './timeline.ts';
import { renderVerdict } from './verdict.ts';

/** The total size of log excerpts. It keeps the page of a full run below 3 MiB, however many scenarios fail. */
const excerptCharacters = 768 * 1024;

/**
 * Renders `report.html`, a self-contained page with relative links to the evidence.
 * @param others earlier runs of other targets, for comparison in the compatibility table
 * @param runFolder the folder with the scenarios' evidence
 */
export function renderHtml(report: RunReport, others: readonly RunReport[], runFolder: string): string {
  const hash = createHash('sha256').update(reportScript).digest('base64');
  // The content security policy allows no external resources, and no script except the page's own.
  const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-${hash}'`;
  const recoveries = renderRecoveries(report.scenarios);
  const title = `${report.table?.summary[0] ?? runHeadline(report)} ${reportTitle(report)}, Switchlab`;
  const matrix = renderMatrix(report, others);
  const statements = renderStatements(report);
  const [opening, closing] = coversGuide(report) ? [statements, ''] : ['', statements];
  const attention = renderAttention(report);
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><meta http-equiv="Content-Security-Policy" content="${policy}"><title>${escape(title)}</title><style>${reportStyle}</style></head><body>
<a class="skip" href="#scenarios">Skip to the scenarios</a>
<nav aria-label="Parts of the report"><a href="#verdict">Result</a>${matrix === '' ? '' : '<a href="#compatibility">Compatibility</a>'}${recoveries === '' ? '' : '<a href="#recovery">Recovery</a>'}${statements === '' ? '' : '<a href="#requirements">Statements</a>'}<a href="#scenarios">Scenarios</a><button type="button" id="theme" hidden>Theme</button></nav>
<main id="verdict">${renderFind(report)}<div id="overview">${renderVerdict(report)}${report.table === undefined ? '' : renderFailureTable(report.table, report)}${attention}${renderNarratives(report, runFolder)}${opening}
${matrix}${recoveries}${closing}</div>
<section aria-labelledby="scenarios"><h2 id="scenarios">Scenarios</h2>${timelineKey}${renderScenarios(report, runFolder)}</section></main>
<script>${reportScript}</script></body></html>
`;
}

function renderFind({ scenarios }: RunReport): string {
  const present = verdicts.filter((verdict) => scenarios.some((scenario) => scenario.verdict === verdict));
  const boxes = present.map(
    (verdict) => `<label><input type="checkbox" value="${verdict}" checked> ${badge(verdict)}</label>`,
  );
  return `<form class="find" hidden><label>Find <input type="search" id="find" placeholder="name, CTL-… or file; press /"></label><fieldset><legend>Results shown</legend>${boxes.join('')}</fieldset><button type="button" id="open">Open shown</button><button type="button" id="close">Close all</button><small id="shown" role="status"></small></form>`;
}

function renderScenarios(report: RunReport, runFolder: string): string {
  const budget: ExcerptBudget = { left: excerptCharacters };
  const features = Map.groupBy(report.scenarios, ({ uri }) => uri);
  return [...features]
    .map(([uri, scenarios]) => {
      const rules = Map.groupBy(scenarios, ({ rule }) => rule);
      const parts = [...rules].map(([rule, own]) => renderRule(report, rule, own, runFolder, budget));
      return `<section class="feature" style="--n:${scenarios.length}"><h3>${escape(scenarios[0]!.feature)} <small>${escape(uri)}</small></h3>${parts.join('')}</section>`;
    })
    .join('\n');
}

function renderRule(
  report: RunReport,
  rule: string,
  scenarios: readonly ScenarioResult[],
  runFolder: string,
  budget: ExcerptBudget,
): string {
  const rendered = scenarios.map((one) => renderScenario(report, one, readEvidence(runFolder, one), budget));
  return `<div class="rules">${rule === '' ? '' : `<p class="rule">${escape(rule)}</p>`}${rendered.join('\n')}</div>`;
}
