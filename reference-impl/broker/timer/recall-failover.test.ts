import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { TestTimer } from './timer.fixture.ts';

const store = { confirmOffsetLimitsDispatch: true };

// The message is due after 5 s, and is recalled after 2.4 s. The slave is in sync throughout.
for (const [title, pollsMs, electedMs] of [
  ['the slave polls every 3 s, between the recall and the due time', [1000, 4000, 7000], 8000],
  ['the slave never polls', [], 8000],
  ['the slave misses one poll', [1000, 7000], 8000],
  ['the slave misses one poll, and is elected over 10 s later', [1000, 7000, 17_000], 18_000],
] as [string, number[], number][])
  test(`a recalled message stays recalled after a failover: ${title}`, async (t) => {
    assert.deepEqual(await deliveredAfterFailover(t, 2400, pollsMs, electedMs), ['kept']);
  });

test('a recalled message stays recalled after a failover: regular polls, recall 1 s before the due time', async (t) => {
  assert.deepEqual(await deliveredAfterFailover(t, 4000, [500, 3500, 6500], 8000), ['kept']);
});

async function deliveredAfterFailover(t: TestContext, recallMs: number, pollsMs: number[], electedMs: number) {
  const master = await TestTimer.open(t, { store });
  const slave = await TestTimer.open(t, { store, clock: master.clock, isSlave: true });
  for (const key of ['kept', 'recalled']) master.put(key, 5000);
  for (let ms = 0; ms < electedMs; ms += 100) {
    if (ms === recallMs) master.put('recall', 5000 - ms, { TIMER_DEL_UNIQKEY: 'TopicA+recalled' });
    master.replicateTo(slave);
    if (pollsMs.includes(ms)) slave.timer.follow(master.timer.check());
    master.pass(100);
  }
  assert.deepEqual(master.keys(), ['kept']);
  await master.stop();
  slave.store.truncateIncompleteTail();
  slave.isSlave = false;
  for (let i = 0; i < 5; i++) {
    slave.pass(1000);
    slave.store.setConfirmOffset(slave.store.maxPhyOffset);
  }
  return slave.keys();
}
