import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Settings } from '../../base/input/settings-file.ts';
import { droppedCopyWindows } from './dropped-copies.ts';
import type { TimedEvent } from './history/events.ts';
import { allAck, begins, failover, fault, first, record, second, unclean } from './history/timeline.fixture.ts';

function windows(
  events: readonly TimedEvent[],
  broker: Settings | Settings[] = {},
  controller: Settings = {},
  lagMs = 2_000,
) {
  const brokers = new Map([first, second].map((name) => [name, [broker].flat()]));
  const history = [begins, ...events].sort((a, b) => a.atMs - b.atMs);
  const found = droppedCopyWindows(history, { group: 'broker-a', brokers, controllers: [controller], lagMs });
  return found.map((window) => [window.broker, window.afterMs, window.untilMs]);
}

test('no copy is dropped without a failover, whatever happens to other servers', () => {
  const events = [...fault(second, 'killed'), ...fault('controller-0', 'paused'), ...fault(first, 'disconnected')];
  assert.deepEqual(windows(events), []);
  assert.deepEqual(windows(events, {}, unclean, Infinity), []);
});

test('a killed master that comes back as master may lose nothing', () => {
  assert.deepEqual(windows([...fault(first, 'killed'), record(104_500, first, 2, first)]), []);
});

test('a replaced master may lose its last messages, unless every electable replica has them', () => {
  const events = [...fault(first, 'killed'), failover];
  assert.deepEqual(windows(events), [[first, 98_000, 100_500]]);
  assert.deepEqual(windows(events, allAck), []);
  assert.deepEqual(windows(events, { inSyncReplicas: 2 }), []);
  assert.deepEqual(windows(events, [allAck, { allAckInSyncStateSet: false }]), [[first, 98_000, 100_500]]);
});

test('a master that keeps running may lose messages until it has learned of its successor', () => {
  assert.deepEqual(windows([...fault(first, 'disconnected'), failover]), [[first, 98_000, 107_000]]);
  assert.deepEqual(windows([failover]), [[first, 100_000, 104_000]]);
});

test('a successor may lack everything since its own outage began, unless that ended long before', () => {
  const lost = [...fault(first, 'killed'), failover];
  assert.deepEqual(windows([...fault(second, 'paused', 94_000), ...lost]), [[first, 92_000, 100_500]]);
  assert.deepEqual(windows([...fault(second, 'paused', 50_000), ...lost]), [[first, 98_000, 100_500]]);
});

test('an unclean election may lose everything since the successor left the SyncStateSet', () => {
  const events = [record(60_000, first, 1, first), ...fault(first, 'killed'), failover];
  assert.deepEqual(windows(events, allAck, unclean), [[first, 58_000, 100_500]]);
});

test('a power loss may lose the messages that a broker had not flushed', () => {
  assert.deepEqual(windows(fault(first, 'power-loss'), allAck), [[first, 90_000, 100_500]]);
  assert.deepEqual(windows(fault(first, 'power-loss'), { ...allAck, flushDiskType: 'SYNC_FLUSH' }), []);
  assert.deepEqual(windows(fault('controller-0', 'power-loss'), allAck), []);
});

test('under any timing, a replaced master may lose all of its messages, and its successor none', () => {
  assert.deepEqual(windows([...fault(first, 'killed'), failover], {}, {}, Infinity), [[first, -Infinity, 100_500]]);
  assert.deepEqual(windows([...fault(first, 'killed'), failover], allAck, {}, Infinity), []);
});
