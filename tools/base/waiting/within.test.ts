import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DeadlineExceeded, within } from './within.ts';

const never = new Promise<never>(() => undefined);

test('within settles like its work, or rejects on timeout or abort', async () => {
  assert.equal(await within(Promise.resolve('done'), Number.POSITIVE_INFINITY), 'done');
  await assert.rejects(within(Promise.reject(new Error('broken')), 5000), /broken/);
  await assert.rejects(within(never, 10), DeadlineExceeded);
  const called = new AbortController();
  const working = within(never, 5000, called.signal);
  called.abort(new Error('no longer wanted'));
  await assert.rejects(working, /no longer wanted/);
  await assert.rejects(within(never, 5000, called.signal), /no longer wanted/);
});
