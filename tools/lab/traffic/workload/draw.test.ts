import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../../../../reference-impl/base/random.ts';
import { chooseRandomSend, inRandomOrder, chooseKindsForTick } from './draw.ts';
import { type MessageKind, messageKinds } from './kinds.ts';
import { longTimerIntervalMs } from '../writes/timer.ts';

const kinds = Object.keys(messageKinds) as MessageKind[];

for (const isBrief of [false, true])
  test(`a ${isBrief ? 'brief workload has no' : 'full workload has'} long timers and undecided transactions`, () => {
    const random = seededRandom(1);
    const sends = (kind: MessageKind) =>
      Array.from({ length: 200 }, (_, nowMs) => chooseRandomSend(kind, random, nowMs, isBrief));
    const long = sends('timer')
      .map(({ hold }) => hold!.dueMs)
      .filter((dueMs) => dueMs >= longTimerIntervalMs);
    assert.deepEqual(new Set(long.map((dueMs) => dueMs % longTimerIntervalMs)), new Set(isBrief ? [] : [0]));
    assert.equal(
      sends('transactional').some(({ awaitsCheck }) => awaitsCheck),
      !isBrief,
    );
  });

test('each kind is sent at its rate', () => {
  const random = seededRandom(1);
  const seconds = 500;
  const sent = Array.from({ length: seconds * 100 }, () => chooseKindsForTick(kinds, random, 10)).flat();
  for (const kind of kinds) {
    const expected = messageKinds[kind].perSecond * seconds;
    assert.ok(
      Math.abs(sent.filter((sentKind) => sentKind === kind).length - expected) <= 4 * Math.sqrt(expected),
      kind,
    );
  }
});

test('a random order keeps every kind, and any kind can come first', () => {
  const random = seededRandom(1);
  const orders = Array.from({ length: 200 }, () => inRandomOrder(kinds, random));
  for (const order of orders) assert.deepEqual(order.toSorted(), kinds.toSorted());
  assert.deepEqual(new Set(orders.map(([first]) => first)), new Set(kinds));
});
