import { secondsText } from '../../../base/text/units.ts';
import type { SendAttempt } from '../../../lab/judge/history/ledger.ts';
import type { ScenarioEvidence } from '../evidence.ts';
import type { FailurePoint } from '../failure.ts';
import { type LogExcerpt, logExcerpt } from '../log-excerpt.ts';
import { reasonFor } from '../text/reason.ts';
import { readRequirements } from '../scenarios/requirements.ts';
import type { ScenarioResult } from '../types.ts';
import { wasOverloaded } from '../verdict-of-error.ts';
import { reasonOf, remarksOn } from '../verdict.ts';
import { fileLink } from './text.ts';
import { escape } from '../../../base/text/html.ts';

/**
 * The characters of log excerpts that the page still has room for. It keeps the page small even if every scenario
 * failed.
 */
export interface ExcerptBudget {
  left: number;
}

export function renderSurroundings(
  scenario: ScenarioResult,
  failure: FailurePoint,
  evidence: ScenarioEvidence | null,
  budget: ExcerptBudget,
): string {
  const logs = evidence === null ? '' : renderLogs(scenario, evidence, failure, budget);
  return renderRows(failure, scenario.startedMs) + renderSettings(scenario, failure) + logs;
}

export function renderCause(scenario: ScenarioResult, { step }: FailurePoint): string {
  const data = reasonFor(scenario)?.data ?? null;
  const at = step === null || step.text === '' ? '' : `<p>At the step: ${escape(`${step.keyword} ${step.text}`)}</p>`;
  const load =
    scenario.verdict === 'inconclusive' && wasOverloaded(scenario)
      ? '<p>The machine was overloaded, so a missed deadline does not count as a failure. Run the scenario again under less load.</p>'
      : '';
  const more =
    data === null
      ? ''
      : `<details><summary>Raw data</summary><pre tabindex="0">${escape(data.slice(0, dataMax))}</pre></details>`;
  return `<section class="why"><h4>Why</h4><p><b>${escape(reasonOf(scenario))}</b> ${escape(remarksOn(scenario).join(' '))}</p>${load}${at}${more}</section>`;
}

/** Longer data is truncated. `report.json` has all of it. */
const dataMax = 4000;

function renderRows({ rows, offending }: FailurePoint, startedMs: number): string {
  if (rows.length === 0) return '';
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
    const tag = offending.has(row.key) ? ' class="hit"' : '';
    return `<tr${tag}>${cells(row)
      .map((text) => `<td>${escape(text.slice(0, 160))}</td>`)
      .join('')}</tr>`;
  });
  const head = ['sent at, s', 'answered after', 'producer', 'key', 'queue @ offset', 'result', 'code, remark'];
  return `<h4>Messages sent around that time</h4><div class="scroll" tabindex="0"><table class="rows"><thead><tr>${head
    .map((text) => `<th scope="col">${text}</th>`)
    .join('')}</tr></thead><tbody>${lines.join('')}</tbody></table></div>`;
}

function renderSettings(scenario: ScenarioResult, failure: FailurePoint): string {
  const { asked } = scenario;
  const named = keysNamedBy(scenario, failure);
  const untouched = [...named].filter((key) => !asked.some((setting) => setting.key === key));
  const keys = untouched.map((key) => `<code>${escape(key)}</code>`).join(', ');
  const rest = untouched.length === 0 ? '' : `<p>This check involves ${keys}, which the scenario does not set.</p>`;
  if (asked.length === 0) return rest === '' ? '<p>The scenario sets nothing beyond the profile.</p>' : rest;
  const namedFirst = [...asked].sort((a, b) => Number(named.has(b.key)) - Number(named.has(a.key)));
  const lines = namedFirst.map(({ of, key, value, default: usual }) => {
    const tag = named.has(key) ? ' class="hit"' : '';
    return `<tr${tag}><td>${escape(of)}</td><td><code>${escape(key)}</code></td><td>${escape(String(value))}</td><td>${escape(usual === null ? 'none' : String(usual))}</td></tr>`;
  });
  return `${rest}<h4>Settings that differ from the defaults</h4><div class="scroll" tabindex="0"><table><thead><tr><th scope="col">applies to</th><th scope="col">key</th><th scope="col">value</th><th scope="col">default</th></tr></thead><tbody>${lines.join('')}</tbody></table></div>`;
}

/** The configuration keys mentioned in the requirement, rule, title and failed step, recognized by their camel case. */
function keysNamedBy({ requirements, rule, name }: ScenarioResult, { step }: FailurePoint): Set<string> {
  const statements = readRequirements()
    .flatMap((family) => family.requirements)
    .filter(({ id }) => requirements.includes(id))
    .map(({ text }) => text);
  return new Set([...statements, rule, name, step?.text ?? ''].join(' ').match(/\b[a-z]+(?:[A-Z][a-z]+){2,}\b/g));
}

const noRoom = '<p>The logs are too large for this page. They are in the folder below.</p>';

function renderLogs(
  scenario: ScenarioResult,
  evidence: ScenarioEvidence,
  failure: FailurePoint,
  budget: ExcerptBudget,
): string {
  if (evidence.logs.length === 0) return '';
  const at = secondsText(failure.momentMs - scenario.startedMs, 2);
  if (budget.left < 0) return noRoom;
  const excerpts = evidence.logs.map((file) => logExcerpt(evidence.folder, file, failure.momentMs));
  budget.left -= excerpts.flatMap(({ lines }) => lines).reduce((sum, line) => sum + line.length, 0);
  if (budget.left < 0) return noRoom;
  return `<h4>Logs around ${at}</h4><div class="logs">${excerpts.map((one) => renderLog(scenario, one)).join('')}</div>`;
}

function renderLog({ evidence }: ScenarioResult, { file, lines, before, after }: LogExcerpt): string {
  const around = `${before} lines before, ${after} after`;
  return `<figure><figcaption>${fileLink(`${evidence}/${file}`, file)} <small>${around}</small></figcaption><pre tabindex="0">${lines
    .map(escape)
    .join('\n')}</pre></figure>`;
}
