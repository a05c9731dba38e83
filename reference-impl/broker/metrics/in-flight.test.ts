import assert from 'node:assert/strict';
import { test } from 'node:test';
import { InFlightPopMessages } from './in-flight.ts';

const batch = { topic: 'T', group: 'G', queueId: 0, startOffset: 0, popTime: 1, brokerName: 'broker-a' };
const checkPoint = { ...batch, invisibleTime: 1000, offsets: [0, 1, 2], acknowledged: [2] };

test('messages are in flight until they are acknowledged or their invisible time expires', () => {
  const inFlight = new InFlightPopMessages();
  const count = () => inFlight.count('G', 'T', 0);
  inFlight.handedOut(checkPoint);
  inFlight.handedOut({ ...checkPoint, startOffset: 3, offsets: [3], acknowledged: [] });
  assert.equal(count(), 3);
  for (let i = 0; i < 2; i++) inFlight.acknowledged({ ...batch, offsets: [0] });
  assert.equal(count(), 2);
  inFlight.returned(checkPoint);
  assert.equal(count(), 1);
  inFlight.acknowledged({ ...batch, startOffset: 3, offsets: [3] });
  assert.equal(count(), 0);
});
