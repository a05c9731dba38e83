import { escape } from '../../../base/text/html.ts';
import { readEvidence } from '../evidence.ts';
import { failurePointOf } from '../failure.ts';
import { isNarrated, narrativeOf } from '../text/narrative.ts';
import type { RunReport } from '../types.ts';
import { renderTimeline } from './timeline.ts';
import { lostMessagesOf } from '../lost-messages.ts';

/** The page of a small run opens on the timeline and the narrative of each scenario. */
export function renderNarratives(report: RunReport, runFolder: string): string {
  const sections = (isNarrated(report) ? report.scenarios : []).map((scenario) => {
    const evidence = readEvidence(runFolder, scenario);
    if (evidence === null) return '';
    const timeline = renderTimeline(
      scenario,
      evidence.timeline,
      evidence.attempts,
      failurePointOf(scenario, evidence),
      lostMessagesOf(scenario, evidence),
    );
    return `<section class="told"><h2>${escape(scenario.name)}</h2>${timeline}<pre tabindex="0">${escape(narrativeOf(scenario, evidence).join('\n'))}</pre></section>`;
  });
  return sections.join('');
}
