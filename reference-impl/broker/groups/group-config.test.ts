import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defaultGroupConfig, readGroupConfig } from './group-config.ts';

test('missing or null fields get their defaults, and numeric strings are accepted', () => {
  const group = readGroupConfig({ groupName: 'G', retryMaxTimes: '3', brokerId: null, unknown: 1 }, '');
  assert.deepEqual(group, { ...defaultGroupConfig('G'), retryMaxTimes: 3 });
});

for (const retryMaxTimes of [Infinity, 'many', {}]) {
  test(`retryMaxTimes=${JSON.stringify(retryMaxTimes)} is rejected because it is not a finite number`, () => {
    assert.throws(() => readGroupConfig({ groupName: 'G', retryMaxTimes }, ''), { code: 'BODY_MALFORMED' });
  });
}
