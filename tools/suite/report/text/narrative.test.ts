import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SendAttempt } from '../../../lab/judge/history/ledger.ts';
import type { StepResult } from '../types.ts';
import { narrativeOf } from './narrative.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';

const scenario = { startedMs: 0, observations: [], steps: [{ kind: 'Outcome', endedMs: 30_000 }] as StepResult[] };
const ok = (sentMs: number, answeredMs = sentMs) => ({ outcome: 'SEND_OK', sentMs, answeredMs }) as SendAttempt;
const failed = (sentMs: number) => ({ outcome: 'refused', sentMs, answeredMs: sentMs }) as SendAttempt;
const told = (attempts: SendAttempt[], timeline: object[] = []) =>
  narrativeOf(scenario, { attempts, timeline: timeline as TimedEvent[] }).map((line) => line.trim());

test('a failover is told in order, without the faults of the final audit', () => {
  const master = (atMs: number, name: string, masterEpoch: number) => ({
    atMs,
    kind: 'record',
    group: 'a',
    master: name,
    masterEpoch,
  });
  const killed = (atMs: number) => ({ atMs, kind: 'fault', server: 'a-0', fault: 'killed', what: 'begins' });
  assert.deepEqual(
    told(
      [ok(1_000), failed(1_200), ok(3_500)],
      [master(500, 'a-0', 1), killed(1_100), master(2_500, 'a-1', 2), killed(40_000)],
    ),
    [
      '0.5 s  a-0 is the master',
      '1.1 s  a-0 is killed',
      '2.5 s  a-1 takes over as master',
      '3.5 s  writes resume after 2.5 s',
    ],
  );
});

test('a server with two faults comes back once', () => {
  const mended = (atMs: number, fault: string) => ({ atMs, kind: 'fault', server: 'a-0', fault, what: 'mended' });
  assert.deepEqual(told([], [mended(1_000, 'stalled-disk'), mended(5_000, 'power-loss')]), ['5.0 s  a-0 comes back']);
});

test('waiting sends are an outage, and stopped producers are none', () => {
  assert.deepEqual(told([ok(1_000), ok(1_100, 3_500)]), ['3.5 s  writes resume after 2.5 s']);
  assert.deepEqual(told([ok(1_000), ok(3_500), ok(20_000)]), []);
  assert.deepEqual(told([ok(1_000), failed(2_500), ok(20_000)]), ['2.5 s  writes still fail after 1.5 s']);
  assert.deepEqual(told([ok(1_000), failed(1_010)]), []);
});

test('the servers are named with the release on which they began, and each setting once', () => {
  const timeline = [
    ['namesrv-0', '4.9.7'],
    ['a-0', '5.3.3'],
    ['a-1', '5.3.3'],
    ['a-0', '5.5.1'],
  ].map(
    ([process, release]): TimedEvent => ({
      atMs: 0,
      kind: 'process',
      what: 'started',
      process: process!,
      release: release!,
    }),
  );
  const asked = ['a-0', 'a-1'].map((of) => ({ of, key: 'allAckInSyncStateSet', value: true, default: false }));
  assert.deepEqual(narrativeOf({ ...scenario, asked }, { attempts: [], timeline }), [
    'Servers: namesrv-0 on 4.9.7; a-0, a-1 on 5.3.3.',
    'Settings: allAckInSyncStateSet=true.',
  ]);
});

test('slow sends before the first fault share a line, and refused ones keep theirs', () => {
  const attempts = [ok(1_000), ok(1_100, 3_000), ok(3_100, 4_200), failed(4_300), ok(5_000), ok(6_100, 8_000)];
  assert.deepEqual(told(attempts, [{ atMs: 6_000, kind: 'fault', server: 'a-0', fault: 'killed', what: 'begins' }]), [
    '3.0 s  before any fault, some sends take 2.0 s to succeed',
    '5.0 s  writes resume after 0.8 s',
    '6.0 s  a-0 is killed',
    '8.0 s  writes resume after 3.0 s',
  ]);
});
