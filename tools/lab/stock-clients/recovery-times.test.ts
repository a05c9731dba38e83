import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SendAttempt, Delivery } from '../judge/history/ledger.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { recoveryTimes } from './recovery-times.ts';

const lostAtMs = 1_000;
const sent = (key: string, answeredMs: number, offsetMsgId: string | null) =>
  ({ key, sentMs: 900, answeredMs, outcome: 'SEND_OK', offsetMsgId }) as SendAttempt;
const got = (key: string, readMs: number) => ({ key, readMs }) as Delivery;

const attempts = [sent('a', 990, 'old'), sent('b', 1_003, 'old'), sent('c', 1_400, 'new'), sent('d', 1_300, 'new')];
const deliveries = [got('a', 1_002), got('b', 1_500), got('c', 1_450), got('d', 1_460)];
const times = (change: { attempts?: readonly SendAttempt[]; deliveries?: readonly Delivery[] }) =>
  recoveryTimes({
    attempts,
    deliveries,
    lostAtMs,
    isRecovered: ({ offsetMsgId }) => offsetMsgId === 'new',
    ...change,
  });

test('messages that the lost master acknowledged or stored do not count as recovery', () => {
  assert.deepEqual(times({}), { sendMs: 300, deliveryMs: 450 });
});

test('a fault after the last send is inconclusive, and no delivery from the new master is a failure', () => {
  assert.throws(() => times({ attempts: attempts.slice(0, 2) }), Inconclusive);
  assert.throws(() => times({ deliveries: deliveries.slice(0, 2) }), ConditionFailure);
});
