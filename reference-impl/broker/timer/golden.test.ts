import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeProperties } from '../../message/properties.ts';
import { testVariants } from '../../base/full-run.fixture.ts';
import { until } from '../test-broker.fixture.ts';
import { countKeys, startPendingStoreBroker, unpackPendingStore } from '../pending.fixture.ts';

/** A slot is delivered one second after its time, and the timer ticks every 100 ms. */
const lateMaxMs = 1200;

for (const [name, withWheel] of testVariants([
  ['new-5.3.3-running', true],
  ['new-5.3.3', true],
  ['new-5.3.3', false],
  ['new-5.3.3-running', false],
] as const)) {
  test(`${name}${withWheel ? '' : ' without its wheel'}: pending messages are delivered once, and not early`, async (t) => {
    await using pending = await startPendingStoreBroker(t, name, {}, unpackPendingStore(t, name, withWheel));
    const { clock, expected, added } = pending;
    const topic = expected.topics.timer!;
    const waiting = expected.messages.filter(({ kind, expect }) => kind !== 'half' && expect.added > 0);
    const dueMs = new Map(waiting.map(({ key, expect }) => [key, expect.dueMs!]));
    const inOrder = [...dueMs.values()].toSorted((a, b) => a - b);
    for (const [i, atMs] of inOrder.entries()) {
      if (atMs > clock.nowMs()) clock.advance(atMs - clock.nowMs());
      await until(
        async () => {
          for (let tick = 0; tick < 12; tick++) clock.advance(100);
          return (await added(topic)).length > i;
        },
        () => `${i} messages came until ${atMs}`,
      );
    }
    const came = await added(topic);
    assert.deepEqual(countKeys(came), new Map([...countKeys(came).keys()].map((key) => [key, 1])));
    assert.equal(came.length, waiting.length);
    for (const { properties, storeTimestamp } of came) {
      const key = decodeProperties(properties).get('KEYS')!;
      const lateMs = storeTimestamp - dueMs.get(key)!;
      assert.ok(lateMs >= 0 && lateMs <= lateMaxMs, `${key} came ${lateMs} ms late`);
    }
  });
}

test('a store opened months later still delivers the messages that Apache RocketMQ loses after a week', async (t) => {
  await using pending = await startPendingStoreBroker(t, 'new-5.3.3');
  const { clock, expected, added } = pending;
  const waiting = expected.messages.filter(({ kind, expect }) => kind !== 'half' && expect.added > 0);
  clock.advance(100 * 86_400_000);
  await until(
    async () => {
      for (let tick = 0; tick < 12; tick++) clock.advance(100);
      return (await added(expected.topics.timer!)).length >= waiting.length;
    },
    () => 'not all messages came',
  );
  clock.advance(5000);
  const came = countKeys(await added(expected.topics.timer!));
  assert.deepEqual(came, new Map([...came.keys()].map((key) => [key, 1])));
  assert.deepEqual([...came.keys()].toSorted(), waiting.map(({ key }) => key).toSorted());
});
