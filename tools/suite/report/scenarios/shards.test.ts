import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withExpectedDurations } from './shards.ts';

test("a run of only the user's scenarios is estimated from the built-in ones", () => {
  const [timed] = withExpectedDurations([{ uri: 'my.feature', line: 3, name: 'mine' }], { one: 20, other: 40 });
  assert.equal(timed!.seconds, 30);
});
