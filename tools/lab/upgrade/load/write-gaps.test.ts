import { test } from 'node:test';
import assert from 'node:assert/strict';
import type { SendAttempt } from '../../judge/history/ledger.ts';
import type { ScriptStep } from '../script/script-step.ts';
import { findWriteGaps } from './write-gaps.ts';

const times = [{ step: { number: 1 } as ScriptStep, fromMs: 0, untilMs: 10_000 }];

/** Ten sends a second. From 2 s to 8 s, each goes to the other group, unless `meanwhile` changes it. */
function gapsWith(meanwhile: (sentMs: number) => Partial<SendAttempt> | null): (boolean | undefined)[] {
  const attempts = Array.from({ length: 100 }, (_, i) => i * 100).flatMap((sentMs) => {
    const isMeanwhile = sentMs > 2_000 && sentMs < 8_000;
    const change = isMeanwhile ? meanwhile(sentMs) : {};
    const brokerName = isMeanwhile || sentMs % 200 === 100 ? 'b' : 'a';
    const attempt = { brokerName, sentMs, answeredMs: sentMs, outcome: 'SEND_OK' } as SendAttempt;
    return change === null ? [] : Object.assign(attempt, change);
  });
  return findWriteGaps(attempts, times).flatMap(({ group, isSkipped }) => (group === 'a' ? [isSkipped] : []));
}

test('a group without sends is skipped only if the others went on, and no send failed or waited', () => {
  assert.deepEqual(
    gapsWith(() => ({})),
    [true],
  );
  assert.deepEqual(
    gapsWith((sentMs) => (sentMs === 5_000 ? { brokerName: 'a', outcome: 'refused' } : {})),
    [undefined],
  );
  assert.deepEqual(
    gapsWith((sentMs) => (sentMs === 5_000 ? { brokerName: 'a', answeredMs: 8_000 } : {})),
    [undefined],
  );
  assert.deepEqual(
    gapsWith(() => null),
    [undefined],
  );
});
