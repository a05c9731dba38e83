import { type Html, html, noHtml } from '../../../base/text/html.ts';
import { readEvidence } from '../evidence.ts';
import { readLogEnds } from '../story/analysis.ts';
import { lostMessagesOf } from '../story/lost-messages.ts';
import { replicaHistories } from '../story/replica-logs.ts';
import { isSmallEnoughToNarrate, narrativeOf } from '../text/narrative.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { verdictLabel } from '../verdict.ts';
import type { FailureViews } from './failure-views.ts';
import { badge, scenarioAnchor } from './text.ts';
import { renderTimeline } from './timeline.ts';

/**
 * For a small run, shows every scenario at the top of the page: first the stories of the failures, then the narratives
 * of the other scenarios.
 */
export function renderNarratives(report: RunReport, views: FailureViews, runFolder: string): Html {
  if (!isSmallEnoughToNarrate(report)) return noHtml;
  const failures = Array.from(views, ([scenario, view]) => {
    const { verdict, name } = scenario;
    return html`<section class="told" id="${storyAnchor(scenario)}"><h2>${badge(verdict, verdictLabel(scenario))} ${name}</h2>${view}</section>`;
  });
  const others = report.scenarios.filter((scenario) => !views.has(scenario));
  return html`${failures}${others.map((scenario) => renderNarrative(scenario, runFolder))}`;
}

export function storyAnchor(scenario: ScenarioResult): string {
  return `story-${scenarioAnchor(scenario)}`;
}

function renderNarrative(scenario: ScenarioResult, runFolder: string): Html {
  const evidence = readEvidence(runFolder, scenario);
  if (evidence === null) return noHtml;
  const replicas = replicaHistories(readLogEnds(evidence), []);
  const timeline = renderTimeline(scenario, evidence, { losses: lostMessagesOf(scenario, evidence), replicas });
  return html`<section class="told"><h2>${scenario.name}</h2>${timeline}<pre tabindex="0">${narrativeOf(scenario, evidence).join('\n')}</pre></section>`;
}
