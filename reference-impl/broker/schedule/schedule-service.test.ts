import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { openStore } from '../../store/open.ts';
import {
  crashCopyOf,
  testMessage,
  assertAppended,
  replaceByFullDevice,
  storeOptions,
  temporaryFolder,
} from '../../store/store.fixture.ts';
import type { StoreOptions } from '../../store/types.ts';
import { ScheduleService } from './schedule-service.ts';

const properties = 'DELAY\u00011\u0002REAL_TOPIC\u0001TopicA\u0002REAL_QID\u00010\u0002';

/** Starts a service on its own store. `put` adds a delayed message that is due at the next `tick`. */
async function scheduled(t: TestContext, overrides: Partial<StoreOptions> = {}, root = temporaryFolder(t)) {
  const clock = new ManualClock(Date.now());
  const store = await openStore(storeOptions(root, { clock, ...overrides }));
  const service = new ScheduleService({
    release: 'new',
    log: silentLog,
    clock,
    store,
    storePathRootDir: root,
    messageDelayLevel: '1s',
    flushDelayOffsetInterval: 10_000,
    mayDeliver: () => true,
  });
  service.start();
  const put = (text = properties) => {
    const result = store.append(testMessage({ topic: 'SCHEDULE_TOPIC_XXXX', queueId: 0, properties: text }));
    store.writeNow();
    return assertAppended(result);
  };
  return { root, store, service, put, tick: () => clock.advance(1000) };
}

test('a delivery whose write fails does not advance the progress', {
  skip: !existsSync('/dev/full') && 'run on Linux, which has /dev/full',
}, async (t) => {
  const { root, store, service, put, tick } = await scheduled(t);
  put();
  tick();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 1);
  assert.deepEqual(service.progress(), [{ level: 1, delivered: 1, max: 1 }]);
  put();
  replaceByFullDevice(join(root, 'commitlog', '0'.repeat(20)));
  tick();
  assert.equal(store.writeable, false);
  assert.deepEqual(service.progress(), [{ level: 1, delivered: 1, max: 2 }]);
  await store.close();
});

test('a message with an oversized topic is dropped, and later ones are delivered', async (t) => {
  const { store, service, put, tick } = await scheduled(t);
  put(properties.replace('TopicA', 'T'.repeat(200)));
  put();
  tick();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 1);
  assert.deepEqual(service.progress(), [{ level: 1, delivered: 2, max: 2 }]);
  await store.close();
});

test('an unreplicated delivery is not repeated, but advances the progress only once it is confirmed', async (t) => {
  const { store, service, put, tick } = await scheduled(t, { confirmOffsetLimitsDispatch: true });
  const { endOffset } = put();
  store.setConfirmOffset(endOffset);
  tick();
  tick();
  const delivered = store.maxPhyOffset;
  assert.ok(delivered > endOffset);
  assert.deepEqual(service.progress(), []);
  store.setConfirmOffset(delivered);
  tick();
  assert.equal(store.maxPhyOffset, delivered);
  assert.deepEqual(service.progress(), [{ level: 1, delivered: 1, max: 1 }]);
  await store.close();
});

test('a delivery that is truncated from the log is repeated', async (t) => {
  const { store, service, put, tick } = await scheduled(t, { confirmOffsetLimitsDispatch: true });
  const { endOffset } = put();
  store.setConfirmOffset(endOffset);
  tick();
  const delivered = store.maxPhyOffset;
  store.truncateTo(endOffset);
  assert.equal(store.maxPhyOffset, endOffset);
  tick();
  assert.equal(store.maxPhyOffset, delivered);
  store.setConfirmOffset(delivered);
  tick();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 1);
  assert.deepEqual(service.progress(), [{ level: 1, delivered: 1, max: 1 }]);
  await store.close();
});

test('a delayed message at a truncated queue offset is delivered', async (t) => {
  const { store, put, tick } = await scheduled(t);
  put();
  tick();
  tick();
  store.truncateTo(0);
  put();
  tick();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 1);
  await store.close();
});

test('after a kill, deliveries since the last saved progress are not repeated', async (t) => {
  const killed = await scheduled(t);
  for (const key of ['a', 'b', 'b']) killed.put(`${properties}UNIQ_KEY\u0001${key}\u0002`);
  killed.tick();
  const root = crashCopyOf(t, killed.root);
  await killed.store.close();
  const { store, service, put, tick } = await scheduled(t, {}, root);
  assert.deepEqual(service.progress(), []);
  put(`${properties}UNIQ_KEY\u0001c\u0002`);
  tick();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 4);
  assert.deepEqual(service.progress(), [{ level: 1, delivered: 4, max: 4 }]);
  await store.close();
});

test('a delayed message goes with its topic, and a later one reaches the new topic', async (t) => {
  const { store, put, tick } = await scheduled(t);
  put();
  assertAppended(store.appendChange({ deletedTopic: 'TopicA' }, testMessage().storeHost));
  put();
  tick();
  assert.equal(store.maxOffsetInQueue('TopicA', 0), 1);
});
