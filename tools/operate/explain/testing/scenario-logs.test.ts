import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { GoldenScenario } from '../../../dev/golden-logs/injections.ts';
import { explain } from '../explain.ts';
import { wrongCauses } from './injected-causes.fixture.ts';

const golden = path.join(projectRoot, 'golden/scenarios');
const { scenarios } = JSON.parse(readFileSync(path.join(golden, 'injected.json'), 'utf8')) as {
  scenarios: GoldenScenario[];
};

for (const scenario of scenarios)
  test(`on the logs of ${scenario.id}, explain names what was injected or nothing`, async () => {
    const incident = await explain([path.join(golden, scenario.logs)]);
    assert.deepEqual([incident.problems, incident.recognizedFiles > 0], [[], true]);
    assert.deepEqual(wrongCauses(incident, scenario), []);
  });

test('a failover is judged wrong if nothing was injected before it', async () => {
  const scenario = scenarios.find(({ steps }) => steps.includes('another replica becomes master and accepts writes'))!;
  const incident = await explain([path.join(golden, scenario.logs)]);
  assert.match(wrongCauses(incident, { ...scenario, injected: [] }).join('\n'), /^a failover is attributed to /m);
});
