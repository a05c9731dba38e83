import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Action } from './action.ts';
import { changedSettings, keyChanges, keysText } from './key-changes.ts';
import { planNames, readPlan } from './plan-file.ts';
import { undone } from './undone.ts';

const before = { brokerId: '0', brokerRole: 'SYNC_MASTER', controllerAddr: 'old:9878' };

test('a way back restores each key that a step changed, and names its value', () => {
  const steps: [Action, forward: string, back: string][] = [
    [
      { verb: 'set', of: { enableControllerMode: true, controllerAddr: '{controllers}' } },
      'write into {conf}: enableControllerMode=true and controllerAddr={controllers}',
      'remove enableControllerMode from {conf}, and write into {conf}: controllerAddr=old:9878',
    ],
    [
      { verb: 'unset', of: ['brokerRole', 'brokerId', 'dLegerGroup'] },
      'remove brokerRole and brokerId from {conf}',
      'write into {conf}: brokerRole=SYNC_MASTER and brokerId=0',
    ],
    [{ verb: 'set', of: { brokerId: 0 } }, 'leave {conf} as it is', 'leave {conf} as it is'],
  ];
  for (const [action, forward, back] of steps) {
    const changes = keyChanges(action, before);
    assert.equal(keysText(changes), forward);
    assert.equal(keysText(undone(changes)), back);
    const after = changedSettings(before, changes);
    assert.deepEqual(changedSettings(after, undone(changes)), before);
  }
});

test('a permission is written although mqadmin has set it: a broker may not have written it into its file', () => {
  const forbidden = changedSettings(before, keyChanges({ verb: 'forbid writes', of: null }, before));
  const changes = keyChanges({ verb: 'set', of: { brokerPermission: 4 } }, forbidden);
  assert.equal(keysText(changes), 'write into {conf}: brokerPermission=4');
  assert.equal(keysText(undone(changes)), 'write into {conf}: brokerPermission=4');
});

test('a switch with a blank at its end, which makes it false, is written anew', () => {
  const changes = keyChanges({ verb: 'set', of: { slaveReadEnable: true } }, { slaveReadEnable: 'true ' });
  assert.equal(keysText(changes), 'write into {conf}: slaveReadEnable=true');
});

test('secrets are not in a sentence', () => {
  const key = 'innerClientAuthenticationCredentials';
  const changes = keyChanges(
    { verb: 'set', of: { [key]: '{credentials}' } },
    { [key]: '{"accessKey":"a","secretKey":"geheim"}' },
  );
  assert.equal(keysText(changes), `write into {conf}: ${key}={"accessKey":"…","secretKey":"…"}`);
  assert.equal(keysText(undone(changes)), `write into {conf}: ${key}={"accessKey":"***","secretKey":"***"}`);
});

test('every plan says both ways of a change by the same description', () => {
  const pairs = [
    [/\{change\}/, /\{undo\}/],
    [/\{(install|enter)\}/, /\{(leave|stay)\}/],
  ] as const;
  for (const name of planNames())
    for (const { title, steps } of readPlan(name).stages)
      for (const {
        do: { verb },
        hand,
        rollback,
      } of steps) {
        const place = `${name}, ${title}: ${hand}`;
        if (verb === 'forbid writes') assert.match(hand, /Keep a copy of \{conf\}/, place);
        if (verb === 'forbid writes' && rollback !== undefined)
          assert.match(rollback.hand, /put the copy of \{conf\} back/, place);
        if (verb === 'set' || verb === 'unset' || verb === 'keep synchronous') assert.match(hand, /\{change\}/, place);
        for (const [forward, back] of pairs)
          if (rollback !== undefined) assert.equal(forward.test(hand), back.test(rollback.hand), place);
      }
});
