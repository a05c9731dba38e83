import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAppended, freshStore, testMessage } from '../store.fixture.ts';

test('a pull at an offset that is stored but not confirmed waits, and only one beyond the log is corrected', async (t) => {
  const store = await freshStore(t, { confirmOffsetLimitsDispatch: true });
  const [first] = [1, 2, 3].map(() => assertAppended(store.append(testMessage())));
  store.writeNow();
  store.setConfirmOffset(first!.endOffset);
  const nextOffsets = [2, 3, 4].map((offset) => store.getMessages('TopicA', 0, offset, 1, null).nextBeginOffset);
  assert.deepEqual(nextOffsets, [2, 3, 1]);
});
