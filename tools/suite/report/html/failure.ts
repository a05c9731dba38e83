import { type Html, html, noHtml } from '../../../base/text/html.ts';
import type { SendAttempt } from '../../../lab/judge/history/ledger.ts';
import type { FailurePoint } from '../failure.ts';
import { failureReasonOf } from '../text/reason.ts';
import { readRequirements } from '../scenarios/requirements.ts';
import type { ScenarioResult } from '../types.ts';
import { wasOverloaded } from '../verdict-of-error.ts';
import { verdictReasonText, failureRemarks } from '../verdict.ts';
import { scrollingTable, tableCells, tableHead } from './text.ts';

export function renderNearbySendsAndSettings(scenario: ScenarioResult, failure: FailurePoint): Html {
  return html`${renderRows(failure, scenario.startedMs)}${renderSettings(scenario, failure)}`;
}

export function renderCause(scenario: ScenarioResult, { step }: FailurePoint): Html {
  const data = failureReasonOf(scenario)?.data ?? null;
  const at = step !== null && step.text !== '' && html`<p>At the step: ${step.keyword} ${step.text}</p>`;
  const load =
    scenario.verdict === 'inconclusive' &&
    wasOverloaded(scenario) &&
    html`<p>The machine was overloaded, so a missed deadline does not count as a failure. Run the scenario again under less load.</p>`;
  const more =
    data !== null &&
    html`<details><summary>Raw data</summary><pre tabindex="0">${data.slice(0, dataMax)}</pre></details>`;
  return html`<section class="why"><h4>The verdict</h4><p><b>${verdictReasonText(scenario)}</b> ${failureRemarks(scenario).join(' ')}</p>${load}${at}${renderViolations(scenario)}${more}</section>`;
}

/** The verdict names one violation, so a scenario with several lists them all. */
function renderViolations({ broken }: ScenarioResult): Html {
  if (broken.length < 2) return noHtml;
  const items = broken.map((violation) => html`<li><code>${violation.check}</code>: ${violation.summary}</li>`);
  return html`<p>Violated checks:</p><ul>${items}</ul>`;
}

/** The maximum number of characters of a failure's raw data on the page. `report.json` has all of it. */
const dataMax = 4000;
const highlighted = html` class="hit"`;

function renderRows({ rows, offending }: FailurePoint, startedMs: number): Html {
  if (rows.length === 0) return noHtml;
  const cells = ({ sentMs, answeredMs, producer, key, queueId, queueOffset, outcome, code, remark }: SendAttempt) => [
    ((sentMs - startedMs) / 1000).toFixed(3),
    `${answeredMs - sentMs} ms`,
    producer,
    key,
    `${queueId}${queueOffset === null ? '' : ` @ ${queueOffset}`}`,
    outcome,
    [code, remark].filter((part) => part !== null).join(' '),
  ];
  const lines = rows.map((row) => {
    const texts = cells(row).map((text) => text.slice(0, 160));
    return html`<tr${offending.has(row.key) && highlighted}>${tableCells(texts)}</tr>`;
  });
  const head = ['sent at, s', 'answered after', 'producer', 'key', 'queue @ offset', 'result', 'code, remark'];
  return html`<h4>Messages sent around that time</h4><div class="scroll" tabindex="0"><table class="rows">${tableHead(head)}<tbody>${lines}</tbody></table></div>`;
}

function renderSettings(scenario: ScenarioResult, failure: FailurePoint): Html {
  const { asked } = scenario;
  const named = keysNamedBy(scenario, failure);
  const untouched = [...named].filter((key) => !asked.some((setting) => setting.key === key));
  const keys = untouched.map((key, i) => html`${i > 0 && ', '}<code>${key}</code>`);
  const rest = keys.length > 0 && html`<p>This check involves ${keys}, which the scenario does not set.</p>`;
  if (asked.length === 0) return rest || html`<p>The scenario sets nothing beyond the profile.</p>`;
  const namedFirst = [...asked].sort((a, b) => Number(named.has(b.key)) - Number(named.has(a.key)));
  const lines = namedFirst.map(({ of, key, value, default: usual }) => {
    const cells = [of, html`<code>${key}</code>`, String(value), String(usual ?? 'none')];
    return html`<tr${named.has(key) && highlighted}>${tableCells(cells)}</tr>`;
  });
  return html`${rest}<h4>Settings that differ from the defaults</h4>${scrollingTable(['applies to', 'key', 'value', 'default'], lines)}`;
}

/** The configuration keys mentioned in the requirement, rule, title and failed step, recognized by their camel case. */
function keysNamedBy({ requirements, rule, name }: ScenarioResult, { step }: FailurePoint): Set<string> {
  const statements = readRequirements()
    .flatMap((family) => family.requirements)
    .filter(({ id }) => requirements.includes(id))
    .map(({ text }) => text);
  return new Set([...statements, rule, name, step?.text ?? ''].join(' ').match(/\b[a-z]+(?:[A-Z][a-z]+){2,}\b/g));
}
