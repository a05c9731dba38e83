import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { awaitAllThenThrow } from './all-ended.ts';

test('a failure is thrown only when the other tasks have ended, and theirs are handled', async () => {
  const ended: string[] = [];
  const failLater = async () => {
    await nextTurn();
    ended.push('later');
    throw new Error('later');
  };
  await assert.rejects(awaitAllThenThrow([Promise.reject(new Error('first')), failLater()]), /first/);
  assert.deepEqual(ended, ['later']);
});

test('the results are in the order of the tasks', async () => {
  assert.deepEqual(await awaitAllThenThrow([nextTurn(1), 2]), [1, 2]);
});
