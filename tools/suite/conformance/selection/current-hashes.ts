import { readProfile } from '../../../lab/settings/profile.ts';
import { type CurrentHashes, publishedProfile, referenceProfile } from '../../published/standing.ts';
import { builtInScenarios } from '../../report/scenarios/scenario-ids.ts';
import { described } from './describe.ts';
import { traitsOf } from '../runner/step-library.ts';
import { loadStepsWithoutRun } from '../steps/step-list.ts';

/** The hashes that a published run would record today. It loads the steps into this process. */
export async function currentHashes(): Promise<CurrentHashes> {
  const library = await loadStepsWithoutRun();
  const scenarios = builtInScenarios();
  const traits = scenarios.map((scenario) => traitsOf(scenario, library));
  const hashesWith = (profile: string) =>
    new Map(described(scenarios, traits, readProfile(profile)).map(({ id, hash }) => [id!, hash]));
  return { apache: hashesWith(publishedProfile), reference: hashesWith(referenceProfile) };
}
