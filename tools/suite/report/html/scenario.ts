import type { ScenarioEvidence } from '../evidence.ts';
import { failurePointOf } from '../failure.ts';
import { accountText, allowanceTexts } from '../text/message-account.ts';
import { plainFailure } from '../text/plain-failure.ts';
import { replayCommand } from '../replay.ts';
import type { LedgerSummary, RunReport, ScenarioResult, StepResult } from '../types.ts';
import { verdictLabel } from '../verdict.ts';
import { counted, durationText, secondsText } from '../../../base/text/units.ts';
import { type ExcerptBudget, renderCause, renderSurroundings } from './failure.ts';
import { renderRecovery } from './recovery.ts';
import { scenarioAnchor, badge, copyableCommand, fileLink, lazyMarkup } from './text.ts';
import { escape } from '../../../base/text/html.ts';
import { renderTimeline } from './timeline.ts';
import { detailsOf } from '../failure-details.ts';
import { lostMessagesOf } from '../lost-messages.ts';

export function renderScenario(
  report: RunReport,
  scenario: ScenarioResult,
  evidence: ScenarioEvidence | null,
  budget: ExcerptBudget,
): string {
  const { verdict, name, requirements, durationMs, uri, line } = scenario;
  const failure = failurePointOf(scenario, evidence);
  const timeline =
    evidence === null
      ? ''
      : renderTimeline(scenario, evidence.timeline, evidence.attempts, failure, lostMessagesOf(scenario, evidence));
  const body = `${failure === null ? '' : renderCause(scenario, failure)}${renderRuns(scenario)}<p class="again"><small>${escape(uri)}:${line}</small><br>Run it again: ${copyableCommand(replayCommand(report, scenario))}</p>
${timeline === '' ? '' : `<h4>Timeline</h4>${timeline}`}${failure === null ? '' : renderSurroundings(scenario, failure, evidence, budget)}${renderAccount(scenario)}${renderLedger(scenario.ledger)}${renderRecovery(scenario)}${renderObservations(scenario)}${renderSteps(scenario.steps)}${renderFiles(scenario, evidence)}`;
  return `<details class="sc" id="${scenarioAnchor(scenario)}" data-v="${verdict}"><summary>${badge(verdict, verdictLabel(scenario))} <span class="nm">${escape(name)}</span> <small>${escape(requirements.join(' '))} · ${durationText(durationMs)}</small></summary>
${lazyMarkup(body)}</details>`;
}

function renderRuns({ runs = [] }: ScenarioResult): string {
  if (runs.length === 0) return '';
  const lines = runs.map((run) => {
    const { verdict, durationMs, failure, evidence } = run;
    const folder = evidence === null ? '' : ` · ${fileLink(`${evidence}/`, 'logs and data')}`;
    return `<li>${badge(verdict)} after ${durationText(durationMs)}${folder} ${escape(failure === null ? '' : plainFailure(detailsOf(run)).text)}</li>`;
  });
  return `<h4>It ran twice, the second time alone</h4><ol>${lines.join('')}</ol>`;
}

function renderAccount({ messages }: ScenarioResult): string {
  if (messages === undefined) return '';
  return `<p><b>Messages:</b> ${escape([`${accountText(messages)}.`, ...allowanceTexts(messages)].join(' '))}</p>`;
}

function renderLedger(ledger: LedgerSummary | null): string {
  if (ledger === null) return '';
  const { attempts, acknowledged, stored, refused, unknown, delivered } = ledger;
  const half = stored === 0 ? '' : `, ${stored} stored but not flushed or replicated in time`;
  return `<p><b>Ordinary traffic:</b> ${counted(attempts, 'send')}: ${acknowledged} acknowledged${half}, ${refused} refused, ${unknown} without a response; consumers received ${delivered.toLocaleString('en')}.</p>`;
}

function renderObservations({ observations, startedMs }: ScenarioResult): string {
  if (observations.length === 0) return '';
  const lines = observations.map(
    ({ atMs, text }) => `<li><small>${secondsText(atMs - startedMs, 2)}</small> ${escape(text.slice(0, 600))}</li>`,
  );
  return `<h4>Observations</h4><ul>${lines.join('')}</ul>`;
}

function renderSteps(steps: readonly StepResult[]): string {
  const lines = steps
    .filter(({ kind, status }) => kind !== 'Hook' || status !== 'PASSED')
    .map(({ keyword, text, status, durationMs }) => {
      const state = status === 'PASSED' ? '' : ` class="${status === 'SKIPPED' ? 'skipped' : 'broken'}"`;
      return `<li${state}>${escape(`${keyword} ${text}`)} <small>${status === 'PASSED' ? '' : `${status.toLowerCase()}, `}${durationText(durationMs)}</small></li>`;
    });
  return `<h4>Steps</h4><ol>${lines.join('')}</ol>`;
}

function renderFiles(scenario: ScenarioResult, evidence: ScenarioEvidence | null): string {
  if (evidence === null) return '';
  return `<p class="files">Files: ${fileLink(`${scenario.evidence}/`, 'all logs and data')} · ${fileLink(`${scenario.evidence}/timeline.ndjson`, 'timeline')} · ${fileLink(`${scenario.evidence}/cluster.json`, 'cluster and settings')}${evidence.attempts.length > 0 ? ` · ${fileLink(`${scenario.evidence}/attempts.jsonl`, 'sends')}` : ''}</p>`;
}
