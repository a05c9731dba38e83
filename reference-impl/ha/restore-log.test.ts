import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { type AutoSwitchReplica, epochsOf, startReplicaGroup, waitUntilInSync } from './group.fixture.ts';
import type { ReplicaLogSource } from './types.ts';

function sourceOf({ ha, store }: AutoSwitchReplica): ReplicaLogSource {
  return {
    epochs: ha.epochs,
    maxOffset: store.maxPhyOffset,
    recordAt: (offset) => Promise.resolve(store.lookMessage(offset)),
    isUnchangedUpTo: () => Promise.resolve(true),
  };
}

/** After a common message, `former` has the longest log in epoch 1, and `latest` two segments in epoch 2. */
async function divergedGroup(t: TestContext) {
  const { controller, brokers } = await startReplicaGroup(t, 3);
  const [former, latest, empty] = brokers as [AutoSwitchReplica, AutoSwitchReplica, AutoSwitchReplica];
  await controller.elect(former, [latest]);
  former.put('common');
  await waitUntilInSync(former, 2);
  await controller.elect(latest, []);
  for (let i = 0; i < 40; i++) {
    former.put('f'.repeat(2000));
    latest.put('l'.repeat(1000));
  }
  await Promise.all([former.store.flush(), latest.store.flush()]);
  await former.ha.changeToSlave(former.id, 2, latest.id);
  return { former, latest, empty };
}

test('a log is restored from the newest epoch and not from the longest log, across segments', async (t) => {
  const { former, latest, empty } = await divergedGroup(t);
  for (const replica of [empty, former]) {
    await replica.ha.restoreFrom([sourceOf(latest), sourceOf(former)]);
    assert.ok(replica.bytes.equals(latest.bytes));
    assert.equal(epochsOf(replica), epochsOf(latest));
  }
});

test('a restore fails if its source changes, or has deleted what is missing', async (t) => {
  const { former, latest, empty } = await divergedGroup(t);
  await assert.rejects(
    empty.ha.restoreFrom([{ ...sourceOf(latest), isUnchangedUpTo: () => Promise.resolve(false) }]),
    /has changed/,
  );
  assert.equal(empty.store.maxPhyOffset, 0);
  latest.store.oldFiles.deleteFirstSegment();
  await assert.rejects(former.ha.restoreFrom([sourceOf(latest)]), /has deleted/);
  await empty.ha.restoreFrom([sourceOf(latest)]);
  assert.ok(empty.bytes.equals(latest.bytes));
});
