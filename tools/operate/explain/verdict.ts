import type { Verdict } from '../../base/verdict.ts';
import type { Incident } from './explain.ts';
import { hasOutage } from './timeline/timeline.ts';

/**
 * Fails if the logs show a fault that is not over, or the settings have an error. Logs can suggest a loss, but cannot
 * show that the messages were acknowledged, so a possible loss is undecided.
 */
export function incidentVerdict(incident: Incident): Verdict {
  const { causes, groups, otherFindings, otherLosses, traces, errors, problems, recognizedFiles } = incident;
  const certainties = new Set(causes.map(({ certainty }) => certainty));
  if (certainties.has('likely') || otherFindings.length > 0) return { outcome: 'failed' };
  const doubts = [
    certainties.has('possible'),
    [...otherLosses, ...traces, ...groups.flatMap(({ losses }) => losses)].length > 0,
    errors.length > 0 && causes.length === 0 && !groups.some(hasOutage),
    problems.length > 0 || recognizedFiles === 0,
  ];
  return { outcome: doubts.includes(true) ? 'undecided' : 'passed' };
}
