import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startPendingStoreBroker, unpackPendingStore } from '../../../../reference-impl/broker/pending.fixture.ts';
import { until } from '../../../base/waiting/until.ts';
import { readPendingMessages, pendingCountsText } from './pending.ts';
import { comparePendingWithStore } from './pending-outcome.ts';

const minuteMs = 60_000;

test('pending messages in a 5.3.3 store are counted as delivered when due, and the rest as still waiting', async (t) => {
  const root = unpackPendingStore(t, 'new-5.3.3');
  const pending = readPendingMessages({ of: 'a.conf', group: 'broker-a', folder: root });
  assert.equal(pendingCountsText(pending), '5 half messages of transactions and 6 timer messages');
  await using opened = await startPendingStoreBroker(t, 'new-5.3.3', {}, root);
  const { clock, expected } = opened;
  const dueSoon = expected.messages.filter(
    ({ kind, expect }) => kind === 'timer' && expect.added > 0 && expect.dueMs! < clock.nowMs() + 5 * minuteMs,
  );
  assert.ok(dueSoon.length > 0 && dueSoon.length < 6);
  const poll = () => {
    clock.advance(1_000);
    return comparePendingWithStore(root, pending, clock.nowMs());
  };
  for (let seconds = 0; seconds < 240; seconds += 10) clock.advance(10_000);
  const all = ({ delivered }: ReturnType<typeof poll>) => delivered === dueSoon.length;
  const kept = await until('what is due is delivered', poll, all, { deadlineMs: 20_000 });
  // One of the half messages has already had its last transaction check.
  const waiting = 11 - dueSoon.length - 1;
  const none = { repeated: 0, givenUp: 1, overdue: 0, lost: 0 };
  assert.deepEqual(kept, { group: 'broker-a', waited: 11, delivered: dueSoon.length, waiting, ...none });

  const late = comparePendingWithStore(root, pending, clock.nowMs() + 30 * 24 * 60 * minuteMs);
  assert.deepEqual([late.overdue, late.waiting], [6 - dueSoon.length, 4], 'half messages are never due');
  await opened.lab.stop();
  rmSync(path.join(root, 'consumequeue'), { recursive: true });
  const { delivered, lost } = comparePendingWithStore(root, pending, clock.nowMs());
  assert.deepEqual([delivered, lost], [0, 11], 'a store without its queues has lost all');
});
