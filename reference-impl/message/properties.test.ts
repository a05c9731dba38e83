import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { decodeProperties, encodeProperties, joinProperties, findProperty, propertyPattern } from './properties.ts';

test('property encoding and decoding match Java for trailing separators, duplicates and empty entries', () => {
  const entries = [
    ['KEYS', 'k'],
    ['TAGS', 't'],
  ] as const;
  assert.equal(encodeProperties(entries, 'new'), 'KEYS\u0001k\u0002TAGS\u0001t\u0002');
  assert.equal(encodeProperties(entries, 'old'), 'KEYS\u0001k\u0002TAGS\u0001t');
  assert.equal(encodeProperties([], 'old'), '');
  assert.deepEqual(
    [...decodeProperties('a\u00011\u0002a\u00012\u0002noSeparator\u0002b\u0001\u0002\u0001v')],
    [['a', '2']],
  );
  assert.equal(joinProperties('a\u00011', 'b\u00012\u0002'), 'a\u00011\u0002b\u00012\u0002');
  assert.equal(joinProperties('a\u00011\u0002', 'b\u00012'), 'a\u00011\u0002b\u00012');
  assert.equal(joinProperties('', 'b\u00012'), 'b\u00012');
});

test('findProperty returns the same value as decoding all properties', async () => {
  const word = fc.stringMatching(/^[AB]{1,2}$/);
  const value = fc.stringMatching(/^[AB]?$/);
  await fc.assert(
    fc.property(fc.array(fc.tuple(word, value)), word, fc.constantFrom('old', 'new'), (entries, name, release) => {
      const text = encodeProperties(entries, release);
      assert.equal(findProperty(text, propertyPattern(name)), decodeProperties(text).get(name));
    }),
  );
});
