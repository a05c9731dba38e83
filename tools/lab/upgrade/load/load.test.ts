import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SendAttempt, OutcomeKind } from '../../judge/history/ledger.ts';
import { NotYet } from '../../../base/errors.ts';
import { longestDowntimes } from './load.ts';
import { type SiteMember, awaitGroupMaster } from '../site.ts';

const row = (brokerName: string, answeredMs: number, outcome: OutcomeKind = 'SEND_OK') =>
  ({ brokerName, answeredMs, outcome }) as SendAttempt;

test('the downtime of a group is its longest gap between acknowledgements during the run', () => {
  const attempts = [
    ...[0, 100, 200, 900, 1000].map((ms) => row('broker-a', ms)),
    row('broker-a', 500, 'refused'),
    ...[150, 400].map((ms) => row('broker-b', ms)),
    row('broker-c', 300, 'unknown'),
  ];
  assert.deepEqual(longestDowntimes(attempts, 100, 1000), [
    { group: 'broker-a', ms: 700, sinceMs: 200, ended: true },
    { group: 'broker-b', ms: 250, sinceMs: 150, ended: true },
  ]);
  assert.deepEqual(longestDowntimes([], 0, 1000), []);
});

test('an expected group that is still down at the end has downtime until the end', () => {
  const attempts = [100, 200, 900].map((ms) => row('broker-a', ms));
  assert.deepEqual(longestDowntimes(attempts, 0, 2000, ['broker-a', 'broker-b']), [
    { group: 'broker-a', ms: 1100, sinceMs: 900, ended: false },
    { group: 'broker-b', ms: 2000, sinceMs: 0, ended: false },
  ]);
  assert.deepEqual(longestDowntimes(attempts, 0, 1000, ['broker-a']), [
    { group: 'broker-a', ms: 700, sinceMs: 200, ended: true },
  ]);
});

test('`awaitGroupMaster` waits while a group has no master', async () => {
  const master = { name: 'broker-a-1' } as SiteMember;
  const looks = [null, null, master];
  const servingMaster = async () => (await Promise.resolve(looks.shift())) ?? Promise.reject(new NotYet('none'));
  assert.equal(await awaitGroupMaster({ servingMaster }, 'broker-a', { deadlineMs: 5_000, pollMs: 1 }), master);
});

test('attempts need not be sorted by response time', () => {
  const attempts = [row('broker-a', 300), row('broker-a', 100), row('broker-a', 200)];
  assert.deepEqual(longestDowntimes(attempts, 0, 1000), [{ group: 'broker-a', ms: 100, sinceMs: 200, ended: true }]);
});
