import { setParallelCanAssign } from '@cucumber/cucumber';
import type { Pickle } from '@cucumber/messages';
import { isMostlyWaitingScenario } from '../../tools/lab/settings/waiting.ts';
import { runSettings } from './settings.ts';

/** Beside another cluster on two cores, the JVMs of a large one stall for so long that their routes expire. */
const placesOfLargeCluster = 3;

function placesOf(pickle: Pickle): number {
  if (pickle.tags.some(({ name }) => name === '@large')) return placesOfLargeCluster;
  return isMostlyWaitingScenario(pickle) ? 0 : 1;
}

setParallelCanAssign((next, running) => {
  const taken = running.reduce((sum, pickle) => sum + placesOf(pickle), 0);
  return taken === 0 || placesOf(next) === 0 || taken + placesOf(next) <= runSettings.computing;
});
