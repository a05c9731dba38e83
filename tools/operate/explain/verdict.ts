import type { Verdict } from '../../base/verdict.ts';
import type { Incident } from './explain.ts';
import { hasOutage } from './timeline/timeline.ts';

/**
 * Passes if the logs were read and explained. It never fails: a fault is what the user asks about, and logs cannot show
 * that a lost message had been acknowledged.
 */
export function incidentVerdict({ causes, groups, errors, problems, recognizedFiles }: Incident): Verdict {
  const isUnexplained = errors.length > 0 && causes.length === 0 && !groups.some(hasOutage);
  return { outcome: isUnexplained || problems.length > 0 || recognizedFiles === 0 ? 'undecided' : 'passed' };
}
