import { setParallelCanAssign } from '@cucumber/cucumber';
import { isMostlyWaitingScenario } from '../../tools/lab/settings/waiting.ts';
import { runSettings } from './settings.ts';

const { computing } = runSettings;

setParallelCanAssign(
  (next, running) =>
    isMostlyWaitingScenario(next) || running.filter((pickle) => !isMostlyWaitingScenario(pickle)).length < computing,
);
