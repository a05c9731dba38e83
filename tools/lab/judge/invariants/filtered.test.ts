import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tagForKey } from '../history/contents.ts';
import { tagFilter } from './filters.ts';
import { type FilteredDeliveries, checkFilter } from './filtered.ts';
import { type Delivery, queueName } from '../history/ledger.ts';

const log = Array.from({ length: 60 }, (_, queueOffset): Delivery => {
  const place = { topic: 'T', brokerName: 'broker-a', queueId: 0, queueOffset, physicalOffset: queueOffset * 100 };
  return { consumer: 'c', key: `7-new-${queueOffset}`, address: '127.0.0.1:1', readMs: 0, ...place };
});
const tagged = log.filter(({ key }) => tagForKey(key) === 'TagA');
const readUpTo = (end: number, rows: readonly Delivery[]): FilteredDeliveries => ({
  filter: tagFilter,
  sentBack: [],
  rows,
  ends: new Map([[queueName(log[0]!), end]]),
});
const found = (filtered: FilteredDeliveries, readable: readonly Delivery[] | null = log) =>
  checkFilter(filtered, readable).map(({ check, text }) => `${check}: ${text.split(':')[0]}`);

test('a consumer that filters by tag must get every matching message up to its offset, and may get duplicates', () => {
  assert.ok(tagged.length > 10);
  assert.deepEqual(found(readUpTo(log.length, tagged)), []);
  assert.deepEqual(found(readUpTo(log.length, [...tagged.slice(0, 9), ...tagged.slice(3)])), []);
  assert.deepEqual(found(readUpTo(tagged[3]!.queueOffset, tagged.slice(0, 3))), []);
});

test('non-matching, withheld and out-of-order messages are violations of a filter', () => {
  const asked = 'consumers that filter by TagA';
  const stranger = log.find(({ key }) => tagForKey(key) !== 'TagA')!;
  const withStranger = log.filter((row) => row === stranger || tagged.includes(row));
  assert.deepEqual(found(readUpTo(log.length, withStranger)), [
    `filter: 1 messages with other tags were delivered to ${asked}`,
  ]);
  const [first, second, ...others] = tagged as [Delivery, Delivery, ...Delivery[]];
  const lacking = readUpTo(log.length, [first, ...others]);
  assert.deepEqual(found(lacking), [`filter: 1 messages were withheld from ${asked}`]);
  assert.deepEqual(found(lacking, null), []);
  assert.deepEqual(found({ ...readUpTo(log.length, tagged), sentBack: [{ nextBeginOffset: 1 }] }), [
    `filter-position: 1 pull responses send ${asked} back to messages that they have passed`,
  ]);
  assert.deepEqual(found(readUpTo(log.length, [second, first, ...others])), [
    'consumed-in-order: 1 messages reached an orderly consumer out of order',
  ]);
});
