import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { javaCrc32, readInt64, dataViewOf } from '../../../reference-impl/base/bytes.ts';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import { testVariants } from '../../../reference-impl/base/full-run.fixture.ts';
import { decodeRecord, propertiesLengthPosition } from '../../../reference-impl/message/record.ts';
import { openStore } from '../../../reference-impl/store/open.ts';
import { storeOptions } from '../../../reference-impl/store/store.fixture.ts';
import { convertQuietly } from './convert.fixture.ts';
import { writeRandomStore, type WrittenRecord } from './random-store.fixture.ts';
import { hasChecksum, preparedOffsetPosition, setPhysicalOffset } from './record-changes.ts';

const seeds = Number(process.env.CONVERT_SEEDS ?? testVariants([30, 100]).at(-1));
const firstSeed = Number(process.env.CONVERT_FIRST_SEED ?? 1);
/** A RAM disk if available, because fsync would dominate the run time for such small stores. */
const memory = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

async function check(seed: number, folder: string): Promise<void> {
  const random = seededRandom(seed);
  const root = path.join(folder, 'old');
  const { segmentBytes, records, queueEnds } = writeRandomStore(root, random);
  const sizes = {
    mappedFileSizeCommitLog: random.next() < 0.5 ? segmentBytes : 2000 + random.int(9000),
    mappedFileSizeConsumeQueue: 20 * (1 + random.int(60)),
    maxHashSlotNum: 1 + random.int(50),
    maxIndexNum: 20 + random.int(200),
  };
  const settings = { ...sizes, forceVerifyPropCRC: random.next() < 0.2 };
  const conf = path.join(folder, 'broker.conf');
  writeFileSync(
    conf,
    Object.entries(settings)
      .map(([key, value]) => `${key}=${value}\n`)
      .join(''),
  );
  const to = path.join(folder, 'new');
  await convertQuietly({ stores: [root], to, conf, groupSize: 1 });
  const store = await openStore(storeOptions(to, sizes));
  try {
    const places = new Map<WrittenRecord, number>();
    for (const record of records) {
      const { message, queueOffset, half, place } = record;
      const { topic, queueId } = message;
      const found = store.recordAt(topic, queueId, queueOffset);
      assert.ok(found, `${topic}/${queueId}/${queueOffset} is there`);
      const newPlace = decodeRecord(found).physicalOffset;
      places.set(record, newPlace);
      assert.equal(hasChecksum(found, 0, found.length), settings.forceVerifyPropCRC);
      const bytes = settings.forceVerifyPropCRC ? withoutChecksum(found, record.bytes) : Buffer.from(found);
      setPhysicalOffset(dataViewOf(bytes), 0, place);
      const halfAt = preparedOffsetPosition(dataViewOf(bytes), 0);
      if (half !== null && places.has(half)) {
        assert.equal(readInt64(dataViewOf(bytes), halfAt), places.get(half));
        record.bytes.copy(bytes, halfAt, halfAt, halfAt + 8);
      }
      assert.deepEqual(bytes, record.bytes);
    }
    for (const [queue, end] of queueEnds) {
      const [topic, queueId] = queue.split('/') as [string, string];
      assert.equal(store.maxOffsetInQueue(topic, Number(queueId)), end, `${queue} goes on where it was`);
      const first = records.find(({ message }) => message.topic === topic && message.queueId === Number(queueId));
      assert.equal(store.minOffsetInQueue(topic, Number(queueId)), first?.queueOffset ?? end, `${queue} begins`);
    }
  } finally {
    await store.close();
  }
}

/** Verifies a record's checksum, and returns the record without it. */
function withoutChecksum(found: Buffer, old: Buffer): Buffer {
  const digits = found
    .toString('latin1', found.length - 11, found.length - 1)
    .split('')
    .reverse()
    .join('');
  assert.equal(Number(digits), javaCrc32(found.subarray(0, -20)));
  const bytes = Buffer.from(found.subarray(0, old.length));
  const lengthAt = propertiesLengthPosition(dataViewOf(old), 0, old.length);
  bytes.writeInt32BE(old.length, 0);
  bytes.writeInt16BE(old.readInt16BE(lengthAt), lengthAt);
  return bytes;
}

test(`${seeds} random stores keep every record, offset and queue end through the conversion`, async () => {
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    const folder = mkdtempSync(path.join(memory, 'convert-'));
    try {
      await check(seed, folder);
    } catch (thrown) {
      throw new Error(`CONVERT_FIRST_SEED=${seed} CONVERT_SEEDS=1 shows it again`, { cause: thrown });
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }
});
