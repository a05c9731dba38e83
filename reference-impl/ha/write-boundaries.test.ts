import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { WriteBoundaryAligner } from './write-boundaries.ts';

test('however the log is split, every write ends with a record or a sector, and no complete record is held', async () => {
  const lengths = (min: number) => fc.array(fc.integer({ min, max: 1500 }), { minLength: 1 });
  await fc.assert(
    fc.property(lengths(8), lengths(1), fc.nat(2000), (sizes, pieces, start) => {
      const records = sizes.map((size, i) => Buffer.alloc(size, i + 1));
      for (const record of records) record.writeInt32BE(record.length);
      const log = Buffer.concat(records);
      const ends = sizes.map((_, i) => sizes.slice(0, i + 1).reduce((a, b) => a + b));
      const boundaries = new WriteBoundaryAligner();
      let written = 0;
      const write = (offset: number, bytes: Buffer) => {
        assert.equal(offset, start + written);
        assert.deepEqual(bytes, log.subarray(written, (written += bytes.length)));
        assert.ok(ends.includes(written) || (start + written) % 512 === 0);
      };
      for (let at = 0, i = 0; at < log.length; i++) {
        const to = at + pieces[i % pieces.length]!;
        boundaries.take(start + at, log.subarray(at, to), write);
        assert.ok(written >= (ends.findLast((end) => end <= to) ?? 0));
        at = to;
      }
    }),
  );
});
