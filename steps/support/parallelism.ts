import { setParallelCanAssign } from '@cucumber/cucumber';
import type { Pickle } from '@cucumber/messages';
import { isMostlyWaitingScenario } from '../../tools/lab/settings/waiting.ts';
import { runSettings } from './settings.ts';

const runsAlone = ({ tags }: Pickle) => tags.some(({ name }) => name === '@alone');

// Cucumber never again offers a scenario to a worker that was refused one. So no file begins with an `@alone` scenario.
setParallelCanAssign((next, running) => {
  if ([next, ...running].some(runsAlone)) return running.length === 0;
  const computing = running.filter((pickle) => !isMostlyWaitingScenario(pickle));
  return isMostlyWaitingScenario(next) || computing.length < runSettings.computing;
});
