import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SharedRequest } from './shared-request.ts';

test('callers that arrive during a request share the next one', async () => {
  let sent = 0;
  const request = new SharedRequest(() => Promise.resolve(++sent));
  assert.deepEqual(await Promise.all([request.response(), request.response(), request.response()]), [1, 2, 2]);
  assert.deepEqual(await Promise.all([request.response(), request.response()]), [3, 4]);
});

test('a failed request does not fail the callers that wait for the next one', async () => {
  let sent = 0;
  const request = new SharedRequest(() =>
    ++sent === 1 ? Promise.reject(new Error('refused')) : Promise.resolve(sent),
  );
  const first = request.response();
  const second = request.response();
  await assert.rejects(first, /refused/);
  assert.equal(await second, 2);
});
