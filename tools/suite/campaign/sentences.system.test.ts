import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import { loadSteps, stepDefinitionsById } from '../conformance/runner/step-library.ts';
import { listSteps } from '../conformance/steps/step-list.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import { enumerateCases } from './enumerations.ts';
import { generateSchedule } from './generate.ts';
import { scheduleAsScenario } from './schedule.ts';
import { generateSchedule as generateSimulated, simulatedSearchSpace } from './simulated/generate.ts';
import { missingSteps, withoutMissingSteps } from './simulated/vocabulary.ts';
import { failpoints } from '../../lab/faults/failpoint.ts';

test('every step of a generated schedule matches exactly one step definition', async () => {
  // Called for its side effect: it provides the settings that the step definitions read when loaded.
  await listSteps();
  const steps = [...stepDefinitionsById(await loadSteps()).values()];
  const scenarios = Array.from({ length: 1_000 }, (_, seed) =>
    scheduleAsScenario(
      generateSchedule(
        seededRandom(seed),
        () => 1,
        seed % 2 === 0 ? {} : { controllers: { a: 'b' }, from: 'apache:5.3.3' },
      ),
      'title',
    ),
  );
  const actions = enumerateCases(parseOneTarget('apache:5.5.1'), null).flatMap((faultCase) => faultCase.actions);
  const workload = { without: ['timer', 'typed-topics'], isAlone: true } as const;
  scenarios.push(
    scheduleAsScenario(
      { group: 'a group under one controller', settings: {}, workload, hasOldStores: true, actions },
      'title',
    ),
  );
  const space = simulatedSearchSpace(parseOneTarget('apache:5.5.1'), {
    failpoints: failpoints.map(({ name }) => name),
  });
  const simulated = Array.from({ length: 300 }, (_, seed) => withoutMissingSteps(generateSimulated(seed, space)));
  scenarios.push(
    ...simulated
      .filter((schedule) => missingSteps(schedule).length === 0)
      .map((schedule) => scheduleAsScenario(schedule, 'title')),
  );
  const lines = scenarios.flatMap((text) => text.match(/(?<=^ +(Given|When|Then|And) ).*$/gm)!);
  const strangers = [...new Set(lines)].filter((line) => steps.filter(({ fits }) => fits(line)).length !== 1);
  assert.deepEqual(strangers, []);
});
