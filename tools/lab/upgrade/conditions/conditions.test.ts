import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ConditionContext } from './condition-context.ts';
import { checkCondition } from './conditions.ts';

test('the value of asyncLearner is case-insensitive', async () => {
  for (const [asyncLearner, holds] of [
    ['TRUE', false],
    [true, false],
    ['false', true],
    [undefined, true],
  ]) {
    const members = [{ name: 'a', prepared: { config: { asyncLearner } } }];
    const result = await checkCondition('no learner', { members } as unknown as ConditionContext);
    assert.equal(result.holds, holds, String(asyncLearner));
  }
});
