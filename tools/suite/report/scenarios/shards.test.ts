import assert from 'node:assert/strict';
import { test } from 'node:test';
import { timeEach } from './shards.ts';

test("a run of only the user's scenarios is estimated from the built-in ones", () => {
  const [timed] = timeEach([{ uri: 'my.feature', line: 3, name: 'mine' }], { one: 20, other: 40 });
  assert.equal(timed!.seconds, 30);
});
