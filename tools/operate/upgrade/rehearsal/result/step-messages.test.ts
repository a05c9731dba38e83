import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MessageCheck } from '../../../../lab/upgrade/load/message-check.ts';
import { messagesByStep } from './step-messages.ts';

const stepStarts = [
  { atMs: 100, acknowledged: 10 },
  { atMs: 200, acknowledged: 30 },
];

function talliesOf(check: object) {
  const messageCheck = { lost: [], violations: [], figures: { acknowledged: 70 }, ...check } as unknown as MessageCheck;
  return messagesByStep({ stepStarts, messageCheck });
}

test('a lost message counts for the step during which it was acknowledged', () => {
  assert.deepEqual(talliesOf({ lost: [{ answeredMs: 50 }, { answeredMs: 250 }, { answeredMs: 900 }] }), [
    { acknowledged: 30, lost: 1 },
    { acknowledged: 40, lost: 2 },
  ]);
});

test('no step claims to have lost nothing if a loss cannot be placed', () => {
  for (const check of [{ production: { lost: 1 } }, { violations: [{ check: 'no-acknowledged-loss' }] }])
    assert.deepEqual(
      talliesOf(check).map(({ lost }) => lost),
      [null, null],
    );
});
