import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reportName, reportTitle } from './report-name.ts';

const withFixes = (...fixes: string[]) => ({ target: 'apache:5.5.1', guest: null, fixes });

test('a title names a few fixes and counts more, whereas the name always has them all', () => {
  assert.equal(reportTitle(withFixes('a', 'b')), 'Apache RocketMQ 5.5.1, with fixes for a, b');
  assert.equal(reportTitle(withFixes('a', 'b', 'c')), 'Apache RocketMQ 5.5.1, with 3 fixes');
  assert.equal(reportName(withFixes('a', 'b', 'c')), 'apache:5.5.1, with fixes for a, b, c');
});
