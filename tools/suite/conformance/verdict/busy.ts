import type { RunReport, ScenarioResult } from '../../report/types.ts';
import { wasOverloaded } from '../../report/verdict-of-error.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { failureDetailsOfResult } from '../../report/failure-details.ts';
import { isProvenFailure } from '../../report/decide.ts';

/** The profile with the longest deadlines, which suit a slow machine. */
const patientProfile = 'documented';

/** Advice about scenarios that may have failed because the machine was busy, or null if there are none. */
export function busyMachineAdvice({ scenarios, profile }: Pick<RunReport, 'scenarios' | 'profile'>): string | null {
  const starved = scenarios.filter(isStarved);
  if (starved.length === 0) return null;
  const patient = profile === patientProfile ? '' : `, or with --profile ${patientProfile}, which waits longer`;
  return `This machine was busy during ${countWithNoun(starved.length, 'scenario')} that did not pass. Run them again under less load${patient}.`;
}

function isStarved(result: ScenarioResult): boolean {
  // A proven failure, such as a lost message, is never blamed on machine load.
  if (!['fail', 'inconclusive'].includes(result.verdict) || isProvenFailure(result)) return false;
  return wasOverloaded(result) || failureDetailsOfResult(result).busy !== undefined;
}
