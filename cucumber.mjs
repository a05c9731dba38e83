// The profile of `npx cucumber-js`, and of editors that call it. `npm run conformance` does not read this file.
import { settingsFromEnv } from './tools/lab/settings/run-settings.ts';
import { parseTargets } from './tools/lab/targets/targets.ts';
import { scenarioExclusionsFor } from './tools/suite/report/scenarios/excluded-scenarios.ts';

// A caller that passes its own settings has chosen the targets, and with them the scenarios.
const leftOut = settingsFromEnv() === null ? scenarioExclusionsFor(parseTargets('reference')) : [];

export default {
  import: ['steps/**/*.ts'],
  tags: leftOut.map(({ tags }) => `(${tags})`).join(' and '),
};
