import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lostRangesOf } from './lost-ranges.ts';
import { lostMessage, poll, record, sourcesOf } from './story.fixture.ts';

function lost(second: number, replica: number, offset: number) {
  const offsetMsgId = `7F00000100002A9F${offset.toString(16).padStart(16, '0')}`;
  const send = { ...lostMessage.send, sentMs: second * 1000 - 10, answeredMs: second * 1000, offsetMsgId };
  return { send, broker: `broker-a-${replica}` };
}

test('the lost messages of every master and epoch get a range', () => {
  const sources = sourcesOf(
    [record(1, 0, 1, [0, 1]), record(8, 1, 2, [1]), record(14, 0, 3, [0])],
    [poll(6, 0, 700), poll(10, 1, 1000, [0, 700]), poll(16, 0, 300, [0, 100, 100])],
  );
  const sends = [lost(5, 0, 600), lost(5, 0, 500), lost(9, 1, 700), lost(10, 1, 900), lost(16, 0, 200)];
  assert.deepEqual(
    lostRangesOf(sends, sources).map(({ place, lastOffset, count }) => [
      place.broker,
      place.epoch,
      place.offset,
      lastOffset,
      count,
    ]),
    [
      ['broker-a-0', 1, 500, 600, 2],
      ['broker-a-1', 2, 700, 900, 2],
      ['broker-a-0', 3, 200, 200, 1],
    ],
  );
});

test('without controllers, a range has the term of its leader’s log', () => {
  const sources = sourcesOf([], [poll(5, 0, 700), poll(12, 0, 900, [0, 400])]);
  assert.equal(lostRangesOf([lost(5, 0, 500)], sources)[0]!.place.epoch, 1);
});
