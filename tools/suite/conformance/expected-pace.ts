import { mostlyWaits } from '../../lab/settings/waiting.ts';
import type { ExpectedScenario } from './progress.ts';

/** A scenario that does not mostly wait uses about half a core for its recorded duration. */
const scenariosPerCore = 2;

/** The recorded seconds that a run is expected to complete per second. More parallelism than the cores can serve adds nothing. */
export function expectedPace(
  scenarios: readonly ExpectedScenario[],
  { places, computing, cores }: Readonly<Record<'places' | 'computing' | 'cores', number>>,
): number {
  const paceOf = (one: ExpectedScenario) => (mostlyWaits(one) ? places : Math.min(computing, scenariosPerCore * cores));
  const recorded = scenarios.reduce((sum, { seconds }) => sum + seconds, 0);
  return recorded / scenarios.reduce((sum, one) => sum + one.seconds / paceOf(one), 0) || places;
}
