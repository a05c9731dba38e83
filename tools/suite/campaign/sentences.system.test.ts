import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import { loadSteps, stepTextsOf } from '../conformance/step-library.ts';
import { listSteps } from '../conformance/step-list.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import { enumerateCases } from './enumerations.ts';
import { generateSchedule } from './generate.ts';
import { scenarioOf } from './schedule.ts';

test('every step of a generated schedule matches exactly one step definition', async () => {
  // Called for its side effect: it provides the settings that the step definitions read when loaded.
  await listSteps();
  const steps = [...stepTextsOf(await loadSteps()).values()].filter(({ former }) => !former);
  const scenarios = Array.from({ length: 1_000 }, (_, seed) =>
    scenarioOf(
      generateSchedule(
        seededRandom(seed),
        () => 1,
        seed % 2 === 0 ? {} : { controllers: { a: 'b' }, from: 'apache:5.3.3' },
      ),
      'title',
    ),
  );
  const actions = enumerateCases(parseOneTarget('apache:5.5.1'), null).flatMap((one) => one.actions);
  const workload = { without: ['timer', 'typed-topics'], isAlone: true } as const;
  scenarios.push(
    scenarioOf({ group: 'a group under one controller', settings: {}, workload, hasOldStores: true, actions }, 'title'),
  );
  const lines = scenarios.flatMap((text) => text.match(/(?<=^ +(Given|When|Then|And) ).*$/gm)!);
  const strangers = [...new Set(lines)].filter((line) => steps.filter(({ fits }) => fits(line)).length !== 1);
  assert.deepEqual(strangers, []);
});
