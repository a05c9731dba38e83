import { realProcessesCommand, replayCommand } from '../replay.ts';
import { publishedComparison } from '../text/published-changes.ts';
import type { RunReport, ScenarioResult, Verdict } from '../types.ts';
import { reasonWithClues, stepsHeading, verdictLabel } from '../verdict.ts';
import { severityRank, stepsToFailure } from '../text/reason.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { scenarioLink, badge, copyableCommand } from './text.ts';
import { type Html, html, noHtml } from '../../../base/text/html.ts';
import { scenariosNeedingRealProcesses, needsRealProcessesText } from '../text/real-only.ts';
import { mayHaveLost } from '../loss.ts';

export function renderProblemSections(report: RunReport): Html {
  const of = (verdict: Verdict) =>
    report.scenarios
      .filter((scenario) => scenario.verdict === verdict)
      .sort((a, b) => severityRank(a) - severityRank(b));
  const failed = of('fail');
  const open = of('inconclusive');
  const known = of('deviates');
  const left = scenariosNeedingRealProcesses(report.scenarios);
  const lacking = of('unsupported').filter((result) => !left.includes(result));
  const { losses = [], others = [] } = Object.groupBy(known, (result) => (mayHaveLost(result) ? 'losses' : 'others'));
  const parts = [
    renderChanges(report),
    section('failed', 'What failed', failed, (result) => renderCard(report, result)),
    section('incomplete', 'What could not be completed', open, (result) => renderCard(report, result)),
    losses.length === 0
      ? ''
      : html`<section class="card" aria-labelledby="losses"><h2 id="losses">Messages lost through known issues</h2>${listOf(losses)}</section>`,
    folded(countWithNoun(others.length, losses.length === 0 ? 'known issue' : 'other known issue'), others),
    folded(`${countWithNoun(lacking.length, 'scenario')} not supported by this release or machine`, lacking),
    folded(
      needsRealProcessesText(left.length),
      left,
      html`<p class="again">Run them: ${copyableCommand(realProcessesCommand(report, left))}</p>`,
    ),
  ];
  return html`${parts}`;
}

function renderChanges(report: RunReport): Html {
  const comparison = publishedComparison(report);
  if (comparison === null) return noHtml;
  const groups = comparison.groups.map(({ title, scenarios }) => html`<h3>${title}</h3>${listOf(scenarios)}`);
  return html`<section aria-labelledby="changes"><h2 id="changes">What changed</h2><p>${comparison.summary}</p>${groups}</section>`;
}

function section(
  id: string,
  title: string,
  scenarios: readonly ScenarioResult[],
  render: (scenario: ScenarioResult) => Html,
): Html {
  if (scenarios.length === 0) return noHtml;
  return html`<section aria-labelledby="${id}"><h2 id="${id}">${title}</h2>${scenarios.map(render)}</section>`;
}

function renderCard(report: RunReport, scenario: ScenarioResult): Html {
  const { verdict, name, requirements } = scenario;
  const items = stepsToFailure(scenario).map((text) => html`<li>${text}</li>`);
  const steps = items.length === 0 ? '' : html`<p>${stepsHeading}</p><ol>${items}</ol>`;
  return html`<article class="card ${verdict}"><h3>${badge(verdict, verdictLabel(scenario))} ${scenarioLink(scenario, name)} <small>${requirements.join(' ')}</small></h3><p>${reasonWithClues(scenario)}</p>${steps}<p class="again">Run it again: ${copyableCommand(replayCommand(report, scenario))}</p></article>`;
}

function folded(title: string, scenarios: readonly ScenarioResult[], footer = noHtml): Html {
  if (scenarios.length === 0) return noHtml;
  return html`<details class="fold"><summary>${title}</summary>${listOf(scenarios)}${footer}</details>`;
}

function listOf(scenarios: readonly ScenarioResult[]): Html {
  const rows = scenarios.map((scenario) => {
    const reason = scenario.verdict === 'pass' ? '' : `: ${reasonWithClues(scenario)}`;
    return html`<li>${scenarioLink(scenario, scenario.name)}${reason}</li>`;
  });
  return html`<ul>${rows}</ul>`;
}
