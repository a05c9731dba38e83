import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Comparison, differences } from './answers.ts';

const paths = (comparison: Comparison) => differences(comparison).map(({ path }) => path);

test('a value that is changed, missing or added differs, unless an allowed answer has it', () => {
  const seen = { 'R/a': '2', 'R/c': '1' };
  const latest = { 'R/a': '1', 'R/b': '1' };
  assert.deepEqual(paths({ seen, allowed: [latest] }), ['R/a', 'R/b', 'R/c']);
  assert.deepEqual(paths({ seen, allowed: [{ 'R/a': '2', 'R/b': '0' }, latest] }), ['R/b', 'R/c']);
});

test('releases may report other fields, but no other value, and may neither drop nor revive a record', () => {
  const across = (seen: Comparison['seen'], before: Comparison['seen']) =>
    paths({ seen, allowed: [before], spansReleases: true });
  assert.deepEqual(across({ 'R/a': '1', 'R/new': '1' }, { 'R/a': '1', 'R/old': '1' }), []);
  assert.deepEqual(across({ 'R/a': '2', 'R/new': '1' }, { 'R/a': '1' }), ['R/a']);
  assert.deepEqual(across({}, { 'R/a': '1' }), ['R/a']);
  assert.deepEqual(across({ 'R/a': '1' }, {}), ['R/a']);
});

test("a slave's progress may be ahead of what its master reported, but not behind", () => {
  const level = 'GET_ALL_DELAY_OFFSET/offsetTable/1';
  const allowed = [{ [level]: '9' }];
  assert.deepEqual(paths({ seen: { [level]: '10' }, allowed }), []);
  assert.deepEqual(paths({ seen: { [level]: '8' }, allowed }), [level]);
  assert.deepEqual(paths({ seen: {}, allowed }), [level]);
});
