import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { seededRandom } from '../../base/random.ts';
import { testVariants } from '../../base/full-run.fixture.ts';
import { TestTimer } from './timer.fixture.ts';

interface Sent {
  readonly key: string;
  readonly dueMs: number;
  readonly endOffset: number;
  acknowledged: boolean;
}

const seeds = testVariants(Array.from({ length: 60 }, (_, i) => i));
/** Only confirmed messages are dispatched. The rest may be lost with the master. */
const store = { confirmOffsetLimitsDispatch: true };

test('with random failovers and stale checkpoints, every message is delivered exactly once', async (t) => {
  for (const seed of seeds) await play(t, seed);
});

async function play(t: TestContext, seed: number): Promise<void> {
  const random = seededRandom(seed);
  const sent: Sent[] = [];
  let master = await TestTimer.open(t, { store });
  let slave = await TestTimer.open(t, { store, clock: master.clock, isSlave: true });
  const replicate = () => {
    master.replicateTo(slave);
    for (const message of sent) message.acknowledged ||= message.endOffset <= master.store.confirmOffset;
  };
  for (let step = 0; step < 80; step++) {
    const dice = random.int(20);
    if (dice < 9) {
      const delayMs = 1 + random.int(15_000);
      const key = `m${sent.length}`;
      const dueMs = master.clock.nowMs() + delayMs;
      sent.push({ key, dueMs, endOffset: master.put(key, delayMs), acknowledged: false });
    } else if (dice < 13) replicate();
    else if (dice < 17) master.pass(random.int(2000));
    else if (dice < 18) slave.timer.follow(master.timer.check());
    else if (dice < 19) {
      const former = master;
      // A partitioned master keeps accepting messages briefly, which it must later truncate.
      const isCutOff = random.int(2) === 0;
      if (isCutOff) for (let i = random.int(4); i > 0; i--) former.put('alone', 1 + random.int(15_000));
      else await former.stop();
      const kept = slave.store.truncateIncompleteTail();
      // Messages that the new master has count as acknowledged, and the others as lost.
      for (const message of sent) message.acknowledged ||= message.endOffset <= kept;
      const lost = sent.filter(({ acknowledged }) => !acknowledged);
      for (const message of lost) sent.splice(sent.indexOf(message), 1);
      slave.isSlave = false;
      master = slave;
      slave = isCutOff ? former : await master.copied({ store, isSlave: true });
      if (isCutOff) {
        slave.isSlave = true;
        slave.store.truncateTo(kept);
      }
    }
  }
  for (let i = 0; i < 20; i++) {
    replicate();
    master.pass(1500);
  }
  replicate();
  assert.deepEqual(master.keys().toSorted(), sent.map(({ key }) => key).toSorted(), `seed ${seed}`);
  await master.stop();
  await slave.stop();
}

test('messages that reuse truncated log offsets are delivered once and on time', async (t) => {
  for (const [goneMs, nextMs] of [
    [20_000, 40_000],
    [40_000, 20_000],
  ] as const) {
    const former = await TestTimer.open(t, { store });
    const master = await TestTimer.open(t, { store, clock: former.clock, isSlave: true });
    for (const key of ['a', 'b', 'c']) former.put(key, goneMs);
    // Confirm them without replication, as a master does when it is alone.
    former.store.setConfirmOffset(former.store.maxPhyOffset);
    former.pass(500);
    former.isSlave = true;
    master.store.truncateIncompleteTail();
    master.isSlave = false;
    const dueMs = master.clock.nowMs() + nextMs;
    for (const key of ['d', 'e', 'f']) master.put(key, nextMs);
    former.store.truncateTo(0);
    master.replicateTo(former);
    master.pass(500);
    former.timer.follow(master.timer.check());
    await master.stop();
    former.store.truncateIncompleteTail();
    former.isSlave = false;
    for (let i = 0; i < 60; i++) {
      former.pass(1000);
      former.store.setConfirmOffset(former.store.maxPhyOffset);
    }
    assert.deepEqual(former.keys(), ['d', 'e', 'f']);
    for (const { atMs } of former.delivered())
      assert.ok(atMs >= dueMs && atMs < dueMs + 2000, `${atMs - dueMs} ms late`);
  }
});
