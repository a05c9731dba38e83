import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import { durationRangeText, manualOutageSeconds } from './manual-duration.ts';
import type { PlanAction } from '../../../lab/upgrade/action.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';

const step = (verb: string, of: string | null, groups: readonly string[], after: readonly string[] = []) =>
  ({
    hand: [],
    action: { verb, of },
    effects: effectsOf({ verb, of } as PlanAction),
    groups,
    after,
    members: [{}],
  }) as unknown as ScriptStep;

test('the estimate for running steps by hand adds time for each step and for prescribed waits', () => {
  const script = [
    step('stop', null, ['b']),
    step('forbid writes', null, ['a']),
    step('wait', 'not written', ['a']),
    step('upgrade', 'to', ['a']),
    step('start', null, ['a'], ['acknowledged']),
    step('start', null, ['a']),
  ];
  const byHand = manualOutageSeconds(script, 'a', ({ action }) => action.verb === 'forbid writes');
  assert.deepEqual(byHand, [95, 195]);
  assert.equal(durationRangeText(byHand), '2 to 3 minutes');
  assert.equal(durationRangeText([20, 90]), '20 to 90 seconds');
  assert.deepEqual(
    manualOutageSeconds(script, 'c', () => true),
    [0, 0],
  );
});
