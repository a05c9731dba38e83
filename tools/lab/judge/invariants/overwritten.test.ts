import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SendAttempt, Delivery } from '../history/ledger.ts';
import { overwrittenKeys } from './overwritten.ts';

const place = { brokerName: 'broker-a', queueId: 0, queueOffset: 5 };
const sent = (more: Partial<SendAttempt> = {}) =>
  ({ ...place, key: 'a', outcome: 'SEND_OK', answeredMs: 100, ...more }) as SendAttempt;
const read = (more: Partial<Delivery> = {}) => ({ ...place, key: 'b', readMs: 200, ...more }) as Delivery;

test('a message is overwritten when its offset later returns another one', () => {
  assert.deepEqual([...overwrittenKeys([sent()], [read()])], ['a']);
});

test('a message that may still arrive is not overwritten', () => {
  assert.equal(overwrittenKeys([sent()], []).size, 0);
  assert.equal(overwrittenKeys([sent()], [read({ key: 'a' })]).size, 0);
  assert.equal(overwrittenKeys([sent()], [read({ queueId: 1 })]).size, 0);
  assert.equal(overwrittenKeys([sent()], [read({ readMs: 50 })]).size, 0, 'the other one was there before it');
  assert.equal(overwrittenKeys([sent(), sent({ queueOffset: 9 })], [read()]).size, 0, 'it was sent again');
});
