import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PlanAction } from '../action.ts';
import { instructionTemplateOfStep, effectsOf } from '../verbs/verbs.ts';
import { applyKeyChanges, type KeyChange, keyChanges, changesForDisplay } from './key-changes.ts';
import { planNames, readPlan } from '../plan-file.ts';
import { reversedChanges } from './reversed-changes.ts';

const keysText = (changes: readonly KeyChange[]) =>
  changesForDisplay(changes, {})
    .map(({ key, to }) => (to === null ? `-${key}` : `${key}=${to}`))
    .join(' ');

const before = { brokerId: '0', brokerRole: 'SYNC_MASTER', controllerAddr: 'old:9878' };

test('a rollback restores each key that a step changed to its previous value', () => {
  const steps: [PlanAction, forward: string, back: string][] = [
    [
      { verb: 'set', of: { enableControllerMode: true, controllerAddr: '{controllers}' } },
      'enableControllerMode=true controllerAddr={controllers}',
      '-enableControllerMode controllerAddr=old:9878',
    ],
    [
      { verb: 'unset', of: ['brokerRole', 'brokerId', 'dLegerGroup'] },
      '-brokerRole -brokerId',
      'brokerRole=SYNC_MASTER brokerId=0',
    ],
    [{ verb: 'set', of: { brokerId: 0 } }, '', ''],
  ];
  for (const [action, forward, back] of steps) {
    const changes = keyChanges(effectsOf(action), before);
    assert.equal(keysText(changes), forward);
    assert.equal(keysText(reversedChanges(changes)), back);
    const after = applyKeyChanges(before, changes);
    assert.deepEqual(applyKeyChanges(after, reversedChanges(changes)), before);
  }
});

test('brokerPermission is written even if mqadmin has set it, because the broker may not have saved it', () => {
  const forbidden = applyKeyChanges(before, keyChanges(effectsOf({ verb: 'forbid writes', of: null }), before));
  const changes = keyChanges(effectsOf({ verb: 'set', of: { brokerPermission: 4 } }), forbidden);
  assert.equal(keysText(changes), 'brokerPermission=4');
  assert.equal(keysText(reversedChanges(changes)), 'brokerPermission=4');
});

test('a boolean with a trailing space, which reads as false, is rewritten', () => {
  const changes = keyChanges(effectsOf({ verb: 'set', of: { slaveReadEnable: true } }), { slaveReadEnable: 'true ' });
  assert.equal(keysText(changes), 'slaveReadEnable=true');
});

test('secrets are masked in instructions', () => {
  const key = 'innerClientAuthenticationCredentials';
  const changes = keyChanges(effectsOf({ verb: 'set', of: { [key]: '{credentials}' } }), {
    [key]: '{"accessKey":"a","secretKey":"geheim"}',
  });
  assert.equal(keysText(changes), `${key}={"accessKey":"…","secretKey":"…"}`);
  assert.equal(keysText(reversedChanges(changes)), `${key}={"accessKey":"***","secretKey":"***"}`);
});

test('in every plan, a change and its rollback use matching operations', () => {
  const pairs = [
    ['change', 'undo'],
    ['new release', 'old release'],
  ] as const;
  const uses = (hand: unknown, name: string) => JSON.stringify(hand).includes(`{"use":"${name}"}`);
  for (const step of planNames().flatMap((name) => readPlan(name).stages.flatMap(({ steps }) => steps))) {
    const { do: action, rollback } = step;
    const hand = instructionTemplateOfStep(step, 'broker');
    const place = JSON.stringify(hand);
    if (action.verb === 'forbid writes') assert.ok(uses(hand, 'back up conf') && uses(hand, 'restore conf'), place);
    if (['set', 'unset', 'keep synchronous'].includes(action.verb)) assert.ok(uses(hand, 'change'), place);
    for (const [forward, back] of pairs)
      if (rollback?.hand !== undefined) assert.equal(uses(hand, forward), uses(rollback.hand, back), place);
  }
});
