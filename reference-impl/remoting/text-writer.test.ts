import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { dataViewOf } from '../base/bytes.ts';
import { PreencodedText, writeInteger, writeQuotedWithoutEscapes, writeText } from './text-writer.ts';

const texts = fc.oneof(
  fc.string({ maxLength: 80 }),
  fc.string({ unit: 'binary', maxLength: 80 }),
  fc.constantFrom('', '"', '\\', 'a\nb', 'ü', '\u2028', '😀', '\u007f', '~'),
);

test('writeText writes UTF-8 at the given offset', async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      const out = Buffer.alloc(300);
      const end = writeText(out, text, 7);
      assert.deepEqual(out.subarray(7, end), Buffer.from(text));
    }),
  );
});

test('PreencodedText writes its text for any length and offset', () => {
  const out = Buffer.alloc(40);
  for (let length = 0; length <= 20; length++) {
    const text = 'abcdefghijklmnopqrstuvwxyz'.slice(0, length);
    const end = new PreencodedText(text).write(dataViewOf(out), length % 5);
    assert.equal(out.toString('latin1', length % 5, end), text);
  }
});

test('writeInteger writes the decimal form of an integer', async () => {
  const integers = fc.oneof(fc.maxSafeInteger(), fc.integer(), fc.constantFrom(0, 9, 10, 99, 100, 2147483647, -1));
  await fc.assert(
    fc.property(integers, (value) => {
      const out = Buffer.alloc(30);
      assert.equal(out.toString('latin1', 3, writeInteger(out, value, 3)), String(value));
    }),
  );
});

test('writeQuotedWithoutEscapes writes valid JSON, or returns -1 for long text or text that needs escapes', async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      const out = Buffer.alloc(300);
      const end = writeQuotedWithoutEscapes(out, text, 0);
      if (end === -1) assert.ok(text.length > 64 || /[^ !#-[\]-~]/.test(text));
      else assert.equal(JSON.parse(out.toString('utf8', 0, end)), text);
    }),
  );
});
