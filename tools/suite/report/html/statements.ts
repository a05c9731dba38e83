import { escape } from '../../../base/text/html.ts';
import type { JudgedStatement, StatementVerdict } from '../statements/judge.ts';
import { statementsOfRun } from '../statements/of-run.ts';
import { proofText } from '../statements/proof.ts';
import { isOfGuide, type Section } from '../statements/sections.ts';
import { countsText, guideSummary } from '../statements/summary.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { badge, copyableCommand, lazyMarkup, scenarioAnchor } from './text.ts';

const colors = { holds: 'pass', 'does not hold': 'fail', 'not proven': null, 'not tested': null } as const;
const badgeOf = (verdict: StatementVerdict) => badge(colors[verdict], verdict);

/** The sections for which the run has a scenario. Empty if there is none. */
export function renderStatements(report: RunReport): string {
  const tagged = new Set(report.scenarios.flatMap(({ requirements }) => requirements));
  if (tagged.size === 0) return '';
  const sections = statementsOfRun(report).filter(({ statements }) =>
    statements.some(({ statement, verdict }) => tagged.has(statement.id) || verdict === 'does not hold'),
  );
  const render = (isGuide: boolean) =>
    sections
      .filter((one) => isOfGuide(one) === isGuide)
      .map((one) => renderSection(one, report.scenarios))
      .join('');
  const [summary, others] = [guideSummary(report), render(false)];
  const cards = (summary?.exceptions ?? []).map(renderException).join('');
  return `<section aria-labelledby="requirements"><h2 id="requirements">${escape(summary?.headline ?? 'Statements on the subjects of this run')}</h2>${render(true)}${cards}${others === '' ? '' : `<h3>Other sources</h3>${others}`}</section>`;
}

function renderException(judged: JudgedStatement): string {
  const { statement, verdict } = judged;
  return `<div class="card${verdict === 'does not hold' ? '' : ' inconclusive'}"><h3>${badgeOf(verdict)} ${escape(statement.text)} <small>${statement.id}</small></h3>${renderReason(judged)}</div>`;
}

function renderReason({ reason, contradictions: [first] }: JudgedStatement): string {
  const command = first === undefined ? '' : `<p class="again">${copyableCommand(first.outcome.command)}</p>`;
  return reason === '' ? '' : `<p>${escape(reason)}</p>${command}`;
}

function renderSection(section: Section<JudgedStatement>, scenarios: readonly ScenarioResult[]): string {
  const { title, statements } = section;
  const rows = statements.map((judged) => {
    const { id, text, page } = judged.statement;
    const links = scenarios
      .filter(({ requirements }) => requirements.includes(id))
      .map((one) => `<li><a href="#${scenarioAnchor(one)}">${escape(one.name)}</a></li>`);
    const source = isOfGuide(section) ? '' : ` <small>(${escape(page)})</small>`;
    return `<tr><td>${id}</td><td>${escape(text)}${source}</td><td>${badgeOf(judged.verdict)} <small>${proofText(judged.violations)}</small>${renderReason(judged)}</td><td>${links.length === 0 ? '' : `<ul>${links.join('')}</ul>`}</td></tr>`;
  });
  const table = `<table class="rq"><thead><tr><th scope="col">id</th><th scope="col">statement</th><th scope="col">verdict</th><th scope="col">scenarios</th></tr></thead><tbody>${rows.join('')}</tbody></table>`;
  const worst = (['does not hold', 'not tested', 'not proven'] as const).find((one) =>
    statements.some(({ verdict }) => verdict === one),
  );
  return `<details class="fam"><summary>${escape(title)} ${badge(colors[worst ?? 'holds'], countsText(statements))}</summary>
${lazyMarkup(table)}</details>`;
}
