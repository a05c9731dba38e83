import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ConsumerProgress } from '../history/ledger.ts';
import { checkConsumerOffsets, hasRequiredOffsets } from './consumer-offsets.ts';

const row = (
  what: ConsumerProgress['what'],
  address: string,
  atMs: number,
  offset: number | null,
): ConsumerProgress => ({
  what,
  consumerGroup: 'CG',
  topic: 'T',
  brokerName: 'broker-a',
  address,
  queueId: 0,
  offset,
  atMs,
});

/** Rows of a consumer group that commits offset n at second n, until its master fails at `lostMs`. */
function untilLoss(lostMs: number, found: number | null): ConsumerProgress[] {
  const commits = Array.from({ length: lostMs / 1000 }, (_, i) => row('committed', 'a:1', (i + 1) * 1000, i + 1));
  return [row('found', 'a:1', 0, null), ...commits, row('found', 'b:1', lostMs + 3_000, found)];
}

const always = [{ fromMs: 0, untilMs: Infinity }];

test('a new master must have the consumer offsets committed at least one copy interval before the failover', () => {
  assert.deepEqual(checkConsumerOffsets(untilLoss(20_000, 5), always), []);
  const [found, ...others] = checkConsumerOffsets(untilLoss(20_000, 4), always);
  assert.deepEqual(others, []);
  assert.match(found!.text, /"committed":5,"found":4,"address":"b:1"/);
  assert.equal(checkConsumerOffsets(untilLoss(20_000, null), always).length, 1);
});

test('machine load extends the time allowed for a copy, but not the interval between copies', () => {
  const busy = [{ ...always[0]!, stretch: 3 }];
  assert.deepEqual(checkConsumerOffsets(untilLoss(24_000, 5), busy), []);
  assert.equal(checkConsumerOffsets(untilLoss(24_000, 4), busy).length, 1);
});

test('no consumer offset is required of slaves that had no chance to copy it', () => {
  for (const [lostMs, calm] of [
    [14_000, always],
    [20_000, []],
    [20_000, [{ fromMs: 10_000, untilMs: Infinity }]],
  ] as const) {
    assert.deepEqual(checkConsumerOffsets(untilLoss(lostMs, null), calm), []);
    assert.equal(hasRequiredOffsets(untilLoss(lostMs, null), calm), false);
  }
  assert.equal(hasRequiredOffsets(untilLoss(20_000, null), always), true);
});

test('offsets committed to a disconnected master are not required of the new master', () => {
  const calm = [{ fromMs: 0, untilMs: 17_000 }];
  assert.deepEqual(checkConsumerOffsets(untilLoss(30_000, 2), calm), []);
  assert.equal(checkConsumerOffsets(untilLoss(30_000, 1), calm).length, 1);
});

test('a new master may have a lower offset if the consumer group itself committed it', () => {
  const [first, ...rows] = untilLoss(20_000, 3);
  const back = row('committed', 'a:1', 19_500, 3);
  assert.deepEqual(checkConsumerOffsets([first!, ...rows.slice(0, -1), back, rows.at(-1)!], always), []);
});
