import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from './fast-check.fixture.ts';
import { javaCrc32, javaHashCode, readInt64, dataViewOf, writeInt64 } from './bytes.ts';

test('readInt64 and writeInt64 agree with BigInt for every safe integer', async () => {
  const view = new DataView(new ArrayBuffer(8));
  await fc.assert(
    fc.property(fc.maxSafeInteger(), (value) => {
      writeInt64(view, 0, value);
      assert.equal(view.getBigInt64(0), BigInt(value));
      assert.equal(readInt64(view, 0), value);
    }),
  );
});

test("javaHashCode and javaCrc32 match Java's results", () => {
  assert.equal(javaHashCode('TagA'), 2598919);
  assert.equal(javaHashCode(''), 0);
  assert.equal(javaCrc32(Buffer.from('123456789')), 0xcbf43926 & 0x7fffffff);
});

test('viewOf covers exactly the bytes of a slice', () => {
  const slice = Buffer.from('0102030405', 'hex').subarray(1, 3);
  assert.equal(dataViewOf(slice).getUint16(0), 0x0203);
  assert.equal(dataViewOf(slice).byteLength, 2);
});
