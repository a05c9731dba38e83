import { setParallelCanAssign } from '@cucumber/cucumber';
import type { Pickle } from '@cucumber/messages';
import { isMostlyWaitingScenario } from '../../tools/lab/settings/waiting.ts';
import { runSettings } from './settings.ts';

function placesOf(pickle: Pickle): number {
  const tag = pickle.tags.find(({ name }) => /^@places:\d+$/.test(name));
  if (tag !== undefined) return Number(tag.name.split(':')[1]);
  return isMostlyWaitingScenario(pickle) ? 0 : 1;
}

setParallelCanAssign((next, running) => {
  const taken = running.reduce((sum, pickle) => sum + placesOf(pickle), 0);
  return taken === 0 || placesOf(next) === 0 || taken + placesOf(next) <= runSettings.computing;
});
