import { readProfile } from '../../../lab/settings/profile.ts';
import { type CurrentHashes, publishedProfile, referenceProfile } from '../../published/standing.ts';
import { builtInScenarios } from '../../report/scenarios/scenario-ids.ts';
import { describeScenarios } from './describe.ts';
import { stepsWithTraits } from '../runner/step-library.ts';
import { loadStepsWithoutRun } from '../steps/step-list.ts';

/**
 * Returns the scenario hashes that a published run would record now. This loads the step definitions into the current
 * process.
 */
export async function currentScenarioHashes(): Promise<CurrentHashes> {
  const library = await loadStepsWithoutRun();
  const scenarios = builtInScenarios();
  const traits = scenarios.map((scenario) => stepsWithTraits(scenario, library));
  const hashesWith = (profile: string) =>
    new Map(describeScenarios(scenarios, traits, readProfile(profile)).map(({ id, hash }) => [id!, hash]));
  return { apache: hashesWith(publishedProfile), reference: hashesWith(referenceProfile) };
}
