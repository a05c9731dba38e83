import { isMostlyWaitingScenario } from '../../../lab/settings/waiting.ts';
import type { NamedScenario } from '../../report/scenarios/scenario-names.ts';
import { readDurations, withExpectedDurations } from '../../report/scenarios/shards.ts';
import type { ScenarioWithDuration } from './progress.ts';
import type { ConformanceRequest } from '../request.ts';

/**
 * How many scenarios one core can run at a time. Unless it mostly waits, a scenario uses about half a core for its
 * recorded duration.
 */
const scenariosPerCore = 2;

/** How many simulated seconds pass in one second of real time. */
const simulatedSpeed = 8;

/**
 * Returns how many seconds of recorded scenario time a run is expected to complete in each real second. Parallelism
 * beyond what the cores can serve does not increase the result.
 */
export function expectedPace(
  scenarios: readonly ScenarioWithDuration[],
  { places, computing, cores }: Readonly<Record<'places' | 'computing' | 'cores', number>>,
): number {
  const paceOf = (scenario: ScenarioWithDuration) =>
    isMostlyWaitingScenario(scenario) ? places : Math.min(computing, scenariosPerCore * cores);
  const recorded = scenarios.reduce((sum, { seconds }) => sum + seconds, 0);
  return recorded / scenarios.reduce((sum, scenario) => sum + scenario.seconds / paceOf(scenario), 0) || places;
}

/**
 * Adapts recorded durations to the server under test. A profile's durations may have been recorded on a faster server,
 * so a scenario is expected to take at least as long as with the target's default profile.
 */
export function withDurationsForTarget<Scenario extends NamedScenario & ScenarioWithDuration>(
  scenarios: readonly Scenario[],
  defaultProfile: string,
  { secondsEach, isSimulated }: Pick<ConformanceRequest, 'secondsEach' | 'isSimulated'> = {},
): Scenario[] {
  const usual = new Map(
    withExpectedDurations(scenarios, readDurations(defaultProfile)).map((timed) => [timed.scenario, timed.seconds]),
  );
  return scenarios.map((scenario) =>
    Object.assign({}, scenario, {
      seconds: secondsEach ?? Math.max(scenario.seconds, usual.get(scenario)!) / (isSimulated ? simulatedSpeed : 1),
    }),
  );
}
