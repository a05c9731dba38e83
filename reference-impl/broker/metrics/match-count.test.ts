import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { GetMessageResult, MessageFilter } from '../../store/types.ts';
import { estimateMatchingMessages } from './match-count.ts';

/** A fake queue in which each entry's tags code is its offset. Each read covers 800 entries. */
const queue = {
  getMessages(_: string, _queueId: number, offset: number, _max: number, filter: MessageFilter | null) {
    for (let i = offset; i < offset + 800; i++)
      if (filter!.matchesTagsCode(i)) filter!.matchesRecord?.(Buffer.from(String(i)));
    return { nextBeginOffset: offset + 800 } as GetMessageResult;
  },
};
const even: MessageFilter = { matchesTagsCode: (code) => code % 2 === 0, matchesRecord: null };
const thirds: MessageFilter = { matchesTagsCode: () => true, matchesRecord: (record) => Number(record) % 3 === 0 };

test('estimateMatchingMessages counts the matching messages in the given range', () => {
  assert.equal(estimateMatchingMessages(queue, 'T', 0, 10, 20, even), 5);
  assert.equal(estimateMatchingMessages(queue, 'T', 0, 0, 900, thirds), 300);
});

test('estimateMatchingMessages extrapolates a long range from its beginning', () => {
  assert.equal(estimateMatchingMessages(queue, 'T', 0, 0, 10_000_000, even), 5_000_000);
});
