import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../base/fast-check.fixture.ts';
import { javaHashCode, dataViewOf } from '../../base/bytes.ts';
import { findProperty, propertyPattern } from '../../message/properties.ts';
import { forEachWord, javaHashOfAscii, RecordPropertyLocator, type ByteSpan } from './record-properties.ts';

const names = { tags: propertyPattern('TAGS'), keys: propertyPattern('KEYS'), uniqKey: propertyPattern('UNIQ_KEY') };
const pieces = [
  'TAGS',
  'KEYS',
  'UNIQ_KEY',
  'TAG',
  'WAIT',
  '\u0001',
  '\u0001',
  '\u0002',
  '\u0002',
  ' ',
  'a',
  'b c',
  '\0',
];

test('the byte scanner finds the same tags, keys and hashes as the string decoder', async () => {
  const found = new RecordPropertyLocator();
  const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 20 }).map((parts) => parts.join(''));
  await fc.assert(
    fc.property(texts, (text) => {
      // Surround the properties with other bytes, as in the log.
      const bytes = Buffer.from(`TAGS\u0001x\u0002${text}\u0002TAGS\u0001y`);
      const start = 7;
      assert.equal(found.read(bytes, dataViewOf(bytes), start, start + text.length), true);
      for (const name of ['tags', 'keys', 'uniqKey'] as const) {
        const { from, to } = found[name];
        const value = findProperty(text, names[name]) ?? '';
        assert.equal(bytes.toString('latin1', from, to), value);
        assert.equal(javaHashOfAscii(bytes, from, to, 7), javaHashCode(value, 7));
        assert.deepEqual(words(bytes, found[name]), value.split(' ').filter(Boolean));
      }
    }),
    { numRuns: 1000 },
  );
});

test('the byte scanner declines non-ASCII properties', () => {
  const bytes = Buffer.from('TAGS\u0001é\u0002');
  assert.equal(new RecordPropertyLocator().read(bytes, dataViewOf(bytes), 0, bytes.length), false);
});

function words(bytes: Buffer, span: ByteSpan): string[] {
  const found: string[] = [];
  forEachWord(bytes, span, (from, to) => found.push(bytes.toString('latin1', from, to)));
  return found;
}
