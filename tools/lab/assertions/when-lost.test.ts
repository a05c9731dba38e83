import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Attempt } from '../check/ledger.ts';
import type { Timed } from '../run/timeline.ts';
import { withLossContext } from './when-lost.ts';

const attempt = (answeredMs: number) => ({ brokerName: 'broker-a', answeredMs }) as Attempt;
const record = (atMs: number, master: string, ...inSync: string[]): Timed => {
  return {
    kind: 'record',
    atMs,
    controller: 'controller-0',
    group: 'broker-a',
    master,
    masterEpoch: 1,
    syncStateSetEpoch: 1,
    inSync,
  };
};

test('a loss names who acknowledged the messages, and what was going on then', () => {
  const history: Timed[] = [
    record(1, 'broker-a-0', 'broker-a-0', 'broker-a-1'),
    { kind: 'fault', atMs: 2, server: 'broker-a-2', fault: 'paused', what: 'begins' },
    { kind: 'fault', atMs: 3, server: 'broker-a-2', fault: 'paused', what: 'mended' },
    { kind: 'fault', atMs: 4, server: 'broker-a-1', fault: 'killed', what: 'begins' },
    record(9, 'broker-a-1', 'broker-a-1'),
  ];
  const violations = [
    { check: 'no-acknowledged-loss', text: '2 acknowledged messages are not readable', rows: [] },
    { check: 'exactly-once', text: 'stored twice', rows: [] },
  ];
  const told = withLossContext(violations, [attempt(7), attempt(5)], history, () => undefined);
  assert.deepEqual(
    told.map(({ text }) => text),
    [
      '2 acknowledged messages are lost. broker-a-0 acknowledged the first of them in this state: broker-a-1 is killed, the SyncStateSet is broker-a-0 and broker-a-1',
      'stored twice',
    ],
  );
  assert.equal(
    withLossContext(violations, [], history, () => undefined),
    violations,
  );
  const [byAnother] = withLossContext(violations, [attempt(5)], history, () => 'broker-a-2');
  assert.match(byAnother!.text, /^1 acknowledged messages are lost\. broker-a-2 acknowledged the first/);
});
