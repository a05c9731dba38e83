import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { systemDisk } from '../../base/disk.ts';
import { openStore } from '../open.ts';
import { assertAppended, crashCopyOf, storeOptions, temporaryFolder, testMessage } from '../store.fixture.ts';
import type { StoreOptions } from '../types.ts';

function openIn(bootId: string, root: string, overrides: Partial<StoreOptions> = {}) {
  const disk = { ...systemDisk, bootId: () => bootId };
  return openStore(storeOptions(root, { confirmOffsetLimitsDispatch: true, disk, ...overrides }));
}

async function mayBeLostIn(bootId: string, root: string): Promise<boolean> {
  const store = await openIn(bootId, root);
  await store.close();
  return store.tail.mayBeLost;
}

async function writtenStore(t: TestContext, overrides: Partial<StoreOptions> = {}) {
  const root = temporaryFolder(t);
  const store = await openIn('first', root, overrides);
  const { endOffset } = assertAppended(store.append(testMessage()));
  store.writeNow();
  return { root, store, endOffset };
}

test('only a power loss puts unflushed data in doubt, and the doubt survives restarts until the log is restored', async (t) => {
  const { root, store, endOffset } = await writtenStore(t);
  assert.deepEqual([store.safeOffset, store.flushedOffset], [endOffset, 0]);
  const killed = crashCopyOf(t, root);
  const powerless = crashCopyOf(t, root);
  await store.close();
  assert.equal(await mayBeLostIn('second', root), false);
  assert.equal(await mayBeLostIn('first', killed), false);
  assert.equal(await mayBeLostIn('second', powerless), true);
  const again = await openIn('second', powerless);
  assert.equal(again.tail.mayBeLost, true);
  again.tail.restored();
  const restored = crashCopyOf(t, powerless);
  await again.close();
  assert.equal(await mayBeLostIn('second', restored), false);
});

test('the only copy releases new data once it is flushed, and then has nothing to lose', async (t) => {
  const { root, store, endOffset } = await writtenStore(t);
  store.tail.setOnlyCopy(true);
  const next = assertAppended(store.append(testMessage()));
  store.writeNow();
  assert.equal(store.safeOffset, endOffset);
  const early = crashCopyOf(t, root);
  await store.flush();
  assert.equal(store.safeOffset, next.endOffset);
  const late = crashCopyOf(t, root);
  await store.close();
  assert.deepEqual([await mayBeLostIn('second', early), await mayBeLostIn('second', late)], [true, false]);
});

test('with SYNC_FLUSH, a power loss puts nothing in doubt', async (t) => {
  const { root, store } = await writtenStore(t, { flushDiskType: 'SYNC_FLUSH' });
  const copy = crashCopyOf(t, root);
  await store.close();
  assert.equal(await mayBeLostIn('second', copy), false);
});
