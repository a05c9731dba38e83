import { counted } from '../../../base/text/units.ts';
import { needsRealProcesses } from '../../../lab/host/host.ts';
import type { ScenarioResult } from '../types.ts';

/** The scenarios that a simulated run could not finish. */
export function realOnly(scenarios: readonly ScenarioResult[]): ScenarioResult[] {
  return scenarios.filter(({ failureDetails }) => failureDetails?.id === needsRealProcesses);
}

export function realOnlyText(count: number): string {
  return `Not tested without real processes: ${counted(count, 'scenario')}.`;
}
