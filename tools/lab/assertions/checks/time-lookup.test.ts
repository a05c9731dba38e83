import assert from 'node:assert/strict';
import { test } from 'node:test';
import { timeLookup } from './time-lookup.ts';

/** Observes a broker that answers a lookup by store time with the offset of the last of these messages. */
function observe(fault: string, storeTimes: readonly number[]) {
  const messages = storeTimes.map((storeTimestamp) => ({ properties: 'KEYS\u0001k\u0002', storeTimestamp }));
  const trial = {
    observer: { history: [{ kind: 'fault', fault }] },
    operator: {
      topicConfigs: async () => ({ T: {} }),
      pull: async () => ({ messages }),
      searchOffset: async () => 51 + messages.length,
    },
    hasTraffic: true,
    traffic: {
      topic: 'T',
      ledger: { deliveries: [{ address: 'a:1', topic: 'T', queueId: 0, queueOffset: 52, key: 'k' }] },
    },
  };
  return timeLookup.observe(trial as never, { address: 'a:1' } as never);
}

test('a lookup that skips a message is a violation, with the order of the store times as evidence', async () => {
  const orders = { equal: [7, 7, 7], descending: [7, 6, 7], ascending: [7, 7, 8] };
  for (const [order, storeTimes] of Object.entries(orders)) {
    const observed = await observe('killed', storeTimes);
    assert.ok(!('skipped' in observed));
    assert.equal(timeLookup.violations(observed).length, 1);
    assert.deepEqual(timeLookup.fields!(observed), { storeTimes: order });
  }
  assert.deepEqual(timeLookup.violations((await observe('killed', [7])) as never), []);
  assert.deepEqual(await observe('clock-jump', [7, 8]), { skipped: 'a clock has jumped' });
});
