import { verdictOfSteps } from '../decide.ts';
import type { RequirementFamily, Requirement } from '../scenarios/requirements.ts';
import type { ScenarioResult, Verdict } from '../types.ts';
import { verdictRank } from '../verdicts.ts';
import { scenarioAnchor, badge, lazyMarkup } from './text.ts';
import { escape } from '../../../base/text/html.ts';

export function renderRequirements(
  families: readonly RequirementFamily[],
  scenarios: readonly ScenarioResult[],
): string {
  const tested = new Set(scenarios.flatMap(({ requirements }) => requirements));
  return families
    .filter(({ requirements }) => requirements.some(({ id }) => tested.has(id)))
    .map((family) => renderFamily(family, scenarios))
    .join('');
}

function renderFamily(
  { family, about, requirements }: RequirementFamily,
  scenarios: readonly ScenarioResult[],
): string {
  const assessed = requirements.map((requirement) => {
    const own = scenarios.filter((scenario) => scenario.requirements.includes(requirement.id));
    return { requirement, own, verdict: verdictOf(own) };
  });
  const ran = assessed.filter(({ verdict }) => verdict !== null);
  const bad = [...new Set(ran.map(({ verdict }) => verdict))]
    .filter((verdict) => verdict !== 'pass')
    .map((verdict) => badge(verdict));
  const rows = assessed.map(({ requirement, own, verdict }) => renderRequirement(requirement, own, verdict));
  const table = `<table class="rq"><thead><tr><th scope="col">id</th><th scope="col">statement</th><th scope="col">result</th><th scope="col">scenarios</th></tr></thead><tbody>${rows.join('')}</tbody></table>`;
  return `<details class="fam"><summary>${escape(about)} <small>${escape(family)} · ${ran.length} of ${requirements.length} tested</small> ${bad.join(' ')}</summary>
${lazyMarkup(table)}</details>`;
}

function verdictOf(scenarios: readonly ScenarioResult[]): Verdict | null {
  const verdicts = scenarios.map(verdictOfSteps);
  return verdicts.sort((a, b) => verdictRank(a) - verdictRank(b))[0] ?? null;
}

function renderRequirement(
  { id, page, text, none }: Requirement,
  scenarios: readonly ScenarioResult[],
  verdict: Verdict | null,
): string {
  const links = scenarios.map(
    (scenario) => `<li><a href="#${scenarioAnchor(scenario)}">${escape(scenario.name)}</a></li>`,
  );
  const reason = none === undefined ? '' : `<small>No scenario: ${escape(none)}</small>`;
  return `<tr><td>${escape(id)}</td><td>${escape(text)} <small>(${escape(page)})</small></td><td>${badge(verdict)}</td><td>${links.length > 0 ? `<ul>${links.join('')}</ul>` : reason}</td></tr>`;
}
