import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { WatchedGroup } from '../assertions/group/watched-group.ts';
import { checkLookupByTime } from './found-by-time.ts';

/** A scenario whose broker answers a lookup by store time with an offset beyond the message. */
function scenarioAfter(fault: string): WatchedGroup {
  const message = { properties: 'KEYS\u0001k\u0002', storeTimestamp: 1000 };
  const operator = { pull: async () => ({ messages: [message] }), searchOffset: async () => 54 };
  return {
    observer: { history: [{ kind: 'fault', fault }], operator },
    traffic: { ledger: { deliveries: [{ address: 'a:1', topic: 'T', queueId: 0, queueOffset: 52, key: 'k' }] } },
  } as unknown as WatchedGroup;
}

test('a lookup by store time that skips a message is a violation, unless a clock has jumped', async () => {
  const idsAfter = async (fault: string) => (await checkLookupByTime(scenarioAfter(fault), 'a:1')).map(({ id }) => id);
  assert.deepEqual(await idsAfter('killed'), ['time-lookup']);
  assert.deepEqual(await idsAfter('clock-jump'), []);
});
