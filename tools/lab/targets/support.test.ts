import assert from 'node:assert/strict';
import { test } from 'node:test';
import { whyNoRollingUpgrade } from './support.ts';
import { parseOneTarget } from './targets.ts';

const why = (from: string, to: string) => whyNoRollingUpgrade(parseOneTarget(from), parseOneTarget(to));

test('a rolling upgrade needs two targets of the same kind in controller mode that identify brokers the same way', () => {
  assert.equal(why('5.3.3', '5.5.0'), null);
  assert.equal(why('5.0.0', '5.1.0'), null);
  assert.match(why('4.9.7', '5.5.0') ?? '', /^apache:4\.9\.7 has no controller mode/);
  assert.match(why('5.1.0', '5.1.4') ?? '', /identify brokers by address/);
  assert.match(why('5.3.3', 'reference:new') ?? '', /two targets of the same kind/);
});
