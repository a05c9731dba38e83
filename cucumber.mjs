// The profile of `npx cucumber-js`, and of editors that call it. `npm run conformance` does not read this file.
import { parseTargets } from './tools/lab/targets/targets.ts';
import { leftOutOf } from './tools/suite/report/scenarios/excluded-scenarios.ts';

const runnableOnOwnServer = leftOutOf(parseTargets('reference')).map(({ tags }) => `(${tags})`);

export default {
  import: ['steps/**/*.ts'],
  tags: runnableOnOwnServer.join(' and '),
};
