import { countWithNoun } from '../../../base/text/units.ts';
import { gateEffect } from '../../published/gate.ts';
import { isProvenFailure } from '../../report/decide.ts';
import { isInvalidScenario } from '../../report/invalid-scenario.ts';
import { lossOf } from '../../report/loss.ts';
import type { RunReport, ScenarioResult } from '../../report/types.ts';
import { countUnfinished } from '../../report/verdict.ts';

type Results = Pick<RunReport, 'scenarios' | 'left' | 'failOn' | 'selected'>;

export function conformanceExitCode(report: Results): number {
  const { scenarios } = report;
  const left = countUnfinished(report);
  // A shard may be empty.
  if (scenarios.length === 0) return left > 0 ? 2 : 0;
  const { failing, open } = judge(report);
  if (failing.some((result) => isProvenFailure(result) || lossOf(result).answer === 'yes')) return 1;
  // An invalid feature is a usage error, and may have affected the other results.
  if (scenarios.some(isInvalidScenario)) return 3;
  if (failing.length > 0) return 1;
  // A run that tested nothing, or is incomplete, is not a success.
  return left > 0 || open.length > 0 || scenarios.every(({ verdict }) => verdict === 'unsupported') ? 2 : 0;
}

/** Names the scenarios that decide the exit code under `--fail-on`. Null without that option. */
export function failOnSummaryText(report: Results): string | null {
  if (report.failOn === undefined) return null;
  const { failing, open } = judge(report);
  const named = (some: readonly ScenarioResult[]) =>
    `${countWithNoun(some.length, 'scenario')} (${some.map(({ id, name }) => id ?? name).join(', ')})`;
  const code = conformanceExitCode(report);
  const unknown = open.length === 0 ? 'no answer, because the run is incomplete' : `no answer for ${named(open)}`;
  const outcome = code === 0 ? 'passed' : code === 1 ? `failed in ${named(failing)}` : unknown;
  return `--fail-on ${report.failOn.join(',')}: ${outcome}. Exit code ${code}.`;
}

/** Returns the scenarios that fail the run (`failing`), and those whose effect on it is undecided (`open`). */
function judge({ scenarios, failOn }: Results): Record<'failing' | 'open', ScenarioResult[]> {
  const { fails = [], open = [] } = Object.groupBy(scenarios, (scenario) => gateEffect(scenario, failOn));
  return { failing: fails, open };
}
