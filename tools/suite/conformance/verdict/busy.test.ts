import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ScenarioResult } from '../../report/types.ts';
import { busyMachineAdvice } from './busy.ts';
import { scenarioAt } from '../scenario.fixture.ts';

const starved = (line: number, verdict: ScenarioResult['verdict']) => ({
  ...scenarioAt('a', line, verdict),
  failureDetails: { kind: 'timeout', message: '', busy: 'timers were late' } as const,
});

test('failures on a busy machine come with a hint about the profile with longer deadlines', () => {
  const scenarios = [scenarioAt('a', 1), scenarioAt('a', 2, 'fail'), starved(3, 'inconclusive'), starved(4, 'fail')];
  assert.match(
    busyMachineAdvice({ scenarios, profile: 'compressed' })!,
    /busy during 2 scenarios .* --profile documented/,
  );
  assert.doesNotMatch(busyMachineAdvice({ scenarios, profile: 'documented' })!, /--profile/);
  assert.equal(busyMachineAdvice({ scenarios: scenarios.slice(0, 2), profile: 'compressed' }), null);
});
