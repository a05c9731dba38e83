import { mostlyWaits } from '../../../lab/settings/waiting.ts';
import type { NamedScenario } from '../../report/scenarios/scenario-names.ts';
import { readDurations, timeEach } from '../../report/scenarios/shards.ts';
import type { ExpectedScenario } from './progress.ts';
import type { ConformanceRequest } from '../request.ts';

/** A scenario that does not mostly wait uses about half a core for its recorded duration. */
const scenariosPerCore = 2;

/** Simulated seconds per second. */
const simulatedSpeed = 8;

/**
 * The recorded seconds that a run is expected to complete per second. More parallelism than the cores can serve adds
 * nothing.
 */
export function expectedPace(
  scenarios: readonly ExpectedScenario[],
  { places, computing, cores }: Readonly<Record<'places' | 'computing' | 'cores', number>>,
): number {
  const paceOf = (scenario: ExpectedScenario) =>
    mostlyWaits(scenario) ? places : Math.min(computing, scenariosPerCore * cores);
  const recorded = scenarios.reduce((sum, { seconds }) => sum + seconds, 0);
  return recorded / scenarios.reduce((sum, scenario) => sum + scenario.seconds / paceOf(scenario), 0) || places;
}

/**
 * Adapts recorded durations to the tested server. Those of a profile may come from a faster server, so a scenario is
 * expected to take at least as long as with the target's default profile.
 */
export function expectedOn<Scenario extends NamedScenario & ExpectedScenario>(
  scenarios: readonly Scenario[],
  defaultProfile: string,
  { secondsEach, isSimulated }: Pick<ConformanceRequest, 'secondsEach' | 'isSimulated'> = {},
): Scenario[] {
  const usual = new Map(
    timeEach(scenarios, readDurations(defaultProfile)).map((timed) => [timed.scenario, timed.seconds]),
  );
  return scenarios.map((scenario) =>
    Object.assign({}, scenario, {
      seconds: secondsEach ?? Math.max(scenario.seconds, usual.get(scenario)!) / (isSimulated ? simulatedSpeed : 1),
    }),
  );
}
