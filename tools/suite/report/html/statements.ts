import { type Html, html, noHtml } from '../../../base/text/html.ts';
import type { JudgedStatement, StatementVerdict } from '../statements/judge.ts';
import { statementsOfRun } from '../statements/of-run.ts';
import { detectedViolationsText } from '../statements/proof.ts';
import { isGuideSection, type StatementSection } from '../statements/sections.ts';
import { statementCountsText, guideSummary } from '../statements/summary.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { badge, copyableCommand, lazyMarkup, scenarioLink } from './text.ts';

const colors = { holds: 'pass', 'does not hold': 'fail', 'not proven': null, 'not tested': null } as const;
const badgeOf = (verdict: StatementVerdict) => badge(colors[verdict], verdict);

/**
 * Renders the verdicts on the documentation's statements, for the sections in which the run has a scenario. Empty if
 * there is no such section.
 */
export function renderStatements(report: RunReport): Html {
  const tagged = new Set(report.scenarios.flatMap(({ requirements }) => requirements));
  if (tagged.size === 0) return noHtml;
  const sections = statementsOfRun(report).filter(({ statements }) =>
    statements.some(({ statement, verdict }) => tagged.has(statement.id) || verdict === 'does not hold'),
  );
  const render = (isGuide: boolean) =>
    sections
      .filter((section) => isGuideSection(section) === isGuide)
      .map((section) => renderSection(section, report.scenarios));
  const summary = guideSummary(report);
  const others = render(false);
  const cards = (summary?.exceptions ?? []).map(renderException);
  return html`<section aria-labelledby="requirements"><h2 id="requirements">${summary?.headline ?? 'Statements on the subjects of this run'}</h2>${render(true)}${cards}${others.length === 0 ? '' : html`<h3>Other sources</h3>${others}`}</section>`;
}

function renderException(judged: JudgedStatement): Html {
  const { statement, verdict } = judged;
  return html`<div class="card${verdict === 'does not hold' ? '' : ' inconclusive'}"><h3>${badgeOf(verdict)} ${statement.text} <small>${statement.id}</small></h3>${renderReason(judged)}</div>`;
}

function renderReason({ reason, contradictions: [first] }: JudgedStatement): Html {
  const command = first === undefined ? '' : html`<p class="again">${copyableCommand(first.outcome.command)}</p>`;
  return reason === '' ? noHtml : html`<p>${reason}</p>${command}`;
}

function renderSection(section: StatementSection<JudgedStatement>, scenarios: readonly ScenarioResult[]): Html {
  const { title, statements } = section;
  const rows = statements.map((judged) => {
    const { id, text, page } = judged.statement;
    const links = scenarios
      .filter(({ requirements }) => requirements.includes(id))
      .map((scenario) => html`<li>${scenarioLink(scenario, scenario.name)}</li>`);
    const source = isGuideSection(section) ? '' : html` <small>(${page})</small>`;
    return html`<tr><td>${id}</td><td>${text}${source}</td><td>${badgeOf(judged.verdict)} <small>${detectedViolationsText(judged.violations)}</small>${renderReason(judged)}</td><td>${links.length === 0 ? '' : html`<ul>${links}</ul>`}</td></tr>`;
  });
  const table = html`<table class="rq"><thead><tr><th scope="col">id</th><th scope="col">statement</th><th scope="col">verdict</th><th scope="col">scenarios</th></tr></thead><tbody>${rows}</tbody></table>`;
  const worst = (['does not hold', 'not tested', 'not proven'] as const).find((candidate) =>
    statements.some(({ verdict }) => verdict === candidate),
  );
  return html`<details class="fam"><summary>${title} ${badge(colors[worst ?? 'holds'], statementCountsText(statements))}</summary>
${lazyMarkup(table)}</details>`;
}
