import { type Html, html, joinedHtml, noHtml } from '../../../base/text/html.ts';
import { countWithNoun, durationText, secondsText } from '../../../base/text/units.ts';
import type { ScenarioEvidence } from '../evidence.ts';
import { failureDetailsOfResult } from '../failure-details.ts';
import { failurePointOf } from '../failure.ts';
import { replayCommand } from '../replay.ts';
import { lostMessagesOf } from '../story/lost-messages.ts';
import { messageCountsText, allowedLossSentences } from '../text/message-account.ts';
import { isSmallEnoughToNarrate } from '../text/narrative.ts';
import { describeFailure } from '../text/plain-failure.ts';
import type { LedgerSummary, RunReport, ScenarioResult, StepResult } from '../types.ts';
import { verdictLabel } from '../verdict.ts';
import { renderCause, renderNearbySendsAndSettings } from './failure.ts';
import { storyAnchor } from './narratives.ts';
import { renderRecovery } from './recovery.ts';
import { badge, copyableCommand, fileLink, lazyMarkup, scenarioAnchor } from './text.ts';
import { renderTimeline } from './timeline.ts';

/**
 * Renders the collapsible section of one scenario.
 * @param view the story, timeline and log, if the scenario did not pass
 */
export function renderScenario(
  report: RunReport,
  scenario: ScenarioResult,
  evidence: ScenarioEvidence | null,
  view: Html | undefined,
): Html {
  const { verdict, name, requirements, durationMs, uri, line } = scenario;
  const failure = failurePointOf(scenario, evidence);
  const viewAbove = html`<p><a href="#${storyAnchor(scenario)}">The story, timeline and log</a> are at the top of the page.</p>`;
  const body = [
    view !== undefined && (isSmallEnoughToNarrate(report) ? viewAbove : view),
    failure !== null && renderCause(scenario, failure),
    renderRuns(scenario),
    html`<p class="again"><small>${uri}:${line}</small><br>Run it again: ${copyableCommand(replayCommand(report, scenario))}</p>\n`,
    view === undefined && evidence !== null && renderPlainTimeline(scenario, evidence),
    failure !== null && renderNearbySendsAndSettings(scenario, failure),
    renderAccount(scenario),
    renderLedger(scenario.ledger),
    renderRecovery(scenario),
    renderObservations(scenario),
    renderSteps(scenario.steps),
    evidence !== null && renderFiles(scenario, evidence),
  ];
  return html`<details class="sc" id="${scenarioAnchor(scenario)}" data-v="${verdict}"><summary>${badge(verdict, verdictLabel(scenario))} <span class="nm">${name}</span> <small>${requirements.join(' ')} · ${durationText(durationMs)}</small></summary>
${lazyMarkup(html`${body}`)}</details>`;
}

function renderPlainTimeline(scenario: ScenarioResult, evidence: ScenarioEvidence): Html {
  const timeline = renderTimeline(scenario, evidence, { losses: lostMessagesOf(scenario, evidence) });
  return timeline.isEmpty ? noHtml : html`<h4>Timeline</h4>${timeline}`;
}

function renderRuns({ runs = [] }: ScenarioResult): Html {
  if (runs.length === 0) return noHtml;
  const lines = runs.map((run) => {
    const { verdict, durationMs, failure, evidence } = run;
    const folder = evidence !== null && html` · ${fileLink(`${evidence}/`, 'logs and data')}`;
    return html`<li>${badge(verdict)} after ${durationText(durationMs)}${folder} ${failure !== null && describeFailure(failureDetailsOfResult(run)).text}</li>`;
  });
  return html`<h4>It ran twice, the second time alone</h4><ol>${lines}</ol>`;
}

function renderAccount({ messages }: ScenarioResult): Html {
  if (messages === undefined) return noHtml;
  return html`<p><b>Messages:</b> ${[`${messageCountsText(messages)}.`, ...allowedLossSentences(messages)].join(' ')}</p>`;
}

function renderLedger(ledger: LedgerSummary | null): Html {
  if (ledger === null) return noHtml;
  const { attempts, acknowledged, stored, refused, unknown, delivered } = ledger;
  const half = stored === 0 ? '' : `, ${stored} stored but not flushed or replicated in time`;
  return html`<p><b>Ordinary traffic:</b> ${countWithNoun(attempts, 'send')}: ${acknowledged} acknowledged${half}, ${refused} refused, ${unknown} without a response; consumers received ${delivered.toLocaleString('en')}.</p>`;
}

function renderObservations({ observations, startedMs }: ScenarioResult): Html {
  if (observations.length === 0) return noHtml;
  const lines = observations.map(
    ({ atMs, text }) => html`<li><small>${secondsText(atMs - startedMs, 2)}</small> ${text.slice(0, 600)}</li>`,
  );
  return html`<h4>Observations</h4><ul>${lines}</ul>`;
}

function renderSteps(steps: readonly StepResult[]): Html {
  const lines = steps
    .filter(({ kind, status }) => kind !== 'Hook' || status !== 'PASSED')
    .map(({ keyword, text, status, durationMs }) => {
      const state = status !== 'PASSED' && html` class="${status === 'SKIPPED' ? 'skipped' : 'broken'}"`;
      return html`<li${state}>${keyword} ${text} <small>${status !== 'PASSED' && `${status.toLowerCase()}, `}${durationText(durationMs)}</small></li>`;
    });
  return html`<h4>Steps</h4><ol>${lines}</ol>`;
}

function renderFiles({ evidence: folder }: ScenarioResult, { attempts }: ScenarioEvidence): Html {
  const links = [
    fileLink(`${folder}/`, 'all logs and data'),
    fileLink(`${folder}/timeline.ndjson`, 'timeline'),
    fileLink(`${folder}/cluster.json`, 'cluster and settings'),
    ...(attempts.length > 0 ? [fileLink(`${folder}/attempts.jsonl`, 'sends')] : []),
  ];
  return html`<p class="files">Files: ${joinedHtml(links, ' · ')}</p>`;
}
