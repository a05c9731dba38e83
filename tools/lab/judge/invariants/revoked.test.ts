import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PopStep } from './pop.ts';
import { withoutRevocable } from './revoked.ts';
import { judgePending } from '../pending.ts';

const checksOf = (steps: readonly PopStep[]) =>
  judgePending({
    history: { kind: 'pop', steps },
    read: { log: [], atMs: 0 },
    wait: 'full',
    transactionTimeOutMs: 0,
  }).violations.map(({ check }) => check);

test('only responses that a failover may undo are exempt from the checks', () => {
  const steps: PopStep[] = [
    { what: 'sent', key: 'lost', outcome: 'SEND_OK', address: 'old', atMs: 10 },
    { what: 'given', key: 'again', untilMs: 100, address: 'old', atMs: 10 },
    { what: 'acknowledged', key: 'again', untilMs: 100, address: 'old', atMs: 20 },
    { what: 'given', key: 'again', untilMs: 130, address: 'new', atMs: 30 },
  ];
  const revoking = (broker: string) => checksOf(withoutRevocable(steps, (address) => address === broker));
  assert.deepEqual(revoking('old'), []);
  assert.deepEqual(revoking('new'), ['pop-delivered', 'pop-acknowledged']);
});

test('after a repeated change of invisible time, a message may be delivered twice, but not early', () => {
  const repeated: PopStep[] = [
    { what: 'hidden', key: 'k', untilMs: 100, atMs: 10 },
    { what: 'repeated', key: 'k', atMs: 20 },
  ];
  const given = (atMs: number): PopStep => ({ what: 'given', key: 'k', untilMs: atMs + 50, atMs });
  assert.deepEqual(checksOf([...repeated, given(100), given(110)]), []);
  assert.deepEqual(checksOf([...repeated, given(90)]), ['pop-invisible']);
});
