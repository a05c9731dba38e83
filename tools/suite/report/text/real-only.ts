import { countWithNoun } from '../../../base/text/units.ts';
import { needsRealProcessesErrorId } from '../../../lab/host/host.ts';
import type { ScenarioResult } from '../types.ts';

/** Returns the scenarios that a simulated run could not finish, because they need real processes. */
export function scenariosNeedingRealProcesses(scenarios: readonly ScenarioResult[]): ScenarioResult[] {
  return scenarios.filter(({ failureDetails }) => failureDetails?.id === needsRealProcessesErrorId);
}

export function needsRealProcessesText(count: number): string {
  return `Not tested without real processes: ${countWithNoun(count, 'scenario')}.`;
}
