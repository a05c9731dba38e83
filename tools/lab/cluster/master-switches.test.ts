import assert from 'node:assert/strict';
import { test } from 'node:test';
import { unexpectedFailovers } from './master-switches.ts';
import type { TimelineEvent, TimedEvent } from '../judge/history/events.ts';

const group = 'broker-a';
const record = (place: number, masterEpoch: number): TimelineEvent => ({
  kind: 'record',
  controller: 'controller-0',
  group,
  master: `broker-a-${place}`,
  masterEpoch,
  syncStateSetEpoch: masterEpoch,
  inSync: [],
});
const signal = (process: string, what = 'SIGKILL'): TimelineEvent => ({ kind: 'process', process, what });
const cut = (from: string, to: string, what = 'blackholed'): TimelineEvent => ({
  kind: 'link',
  link: [from, to],
  what,
});

function unasked(...events: readonly TimelineEvent[]): number[] {
  const history = events.map((event, atMs): TimedEvent => Object.assign({}, event, { atMs }));
  return unexpectedFailovers(history, group).map(({ masterEpoch }) => masterEpoch);
}

test('a failover without a relevant fault is unexpected', () => {
  assert.deepEqual(unasked(signal('controller-0', 'started'), record(0, 1), record(1, 2)), [2]);
  assert.deepEqual(unasked(record(0, 1), record(1, 2)), [2]);
  assert.deepEqual(unasked(record(0, 1), signal('broker-a-1'), record(1, 2)), [2]);
  assert.deepEqual(unasked(record(0, 1), cut('broker-a-1', 'namesrv-0'), record(1, 2)), [2]);
});

test("a fault of the master, a controller or their links, or an operator's request, explains one failover", () => {
  assert.deepEqual(unasked(record(0, 1), signal('broker-a-0'), record(1, 2)), []);
  assert.deepEqual(unasked(record(0, 1), signal('controller-0'), record(1, 2)), []);
  assert.deepEqual(unasked(record(0, 1), cut('broker-a-0', 'controller-0'), record(1, 2)), []);
  assert.deepEqual(
    unasked(record(0, 1), { kind: 'request', operator: 'electMaster broker-a-1', group }, record(1, 2)),
    [],
  );
  assert.deepEqual(unasked(record(0, 1), signal('broker-a-0'), record(1, 2), record(0, 3)), [3]);
});

test('a lasting fault explains every failover until it ends', () => {
  const frozen = signal('broker-a-0', 'SIGSTOP');
  const thawed = signal('broker-a-0', 'SIGCONT');
  assert.deepEqual(unasked(record(0, 1), frozen, record(1, 2), record(2, 3)), []);
  assert.deepEqual(unasked(record(0, 1), frozen, record(1, 2), thawed, record(2, 3), record(1, 4)), [4]);
});

test('a stale record, or the re-election of the same master, is not a failover', () => {
  assert.deepEqual(unasked(record(0, 1), signal('broker-a-0'), record(1, 2), record(0, 1), record(1, 3)), []);
});
