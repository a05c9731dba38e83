import assert from 'node:assert/strict';
import { test } from 'node:test';
import { whyNoRollingUpgrade } from './support.ts';
import { parseOneTarget } from './targets.ts';

const why = (from: string, to: string) => whyNoRollingUpgrade(parseOneTarget(from), parseOneTarget(to));

test('restarts lead from one release in controller mode to another, unless brokers are known otherwise there', () => {
  assert.equal(why('5.3.3', '5.5.0'), null);
  assert.equal(why('5.0.0', '5.1.0'), null);
  assert.match(why('4.9.7', '5.5.0') ?? '', /^apache:4\.9\.7 has no controller mode/);
  assert.match(why('5.1.0', '5.1.4') ?? '', /identify brokers by address/);
  assert.match(why('5.3.3', 'reference:new') ?? '', /two targets of the same kind/);
});
